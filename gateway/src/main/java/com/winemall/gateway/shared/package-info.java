/// Answers of the API that are the same for all visitors. The gateway reads each once a second at
/// most, however many pages want it (ADR 52).
@ApplicationModule(allowedDependencies = {"authentication", "ratelimit", "routing", "server"})
@NullMarked
package com.winemall.gateway.shared;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
