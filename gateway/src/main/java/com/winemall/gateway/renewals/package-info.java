/// The renewals of browsers' logins wait here, and go to user-service in batches (ADR 77).
@ApplicationModule(allowedDependencies = {"problem", "ratelimit", "routing", "server"})
@NullMarked
package com.winemall.gateway.renewals;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
