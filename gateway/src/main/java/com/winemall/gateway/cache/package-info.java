/// The [MicroCache] for responses that are the same for every caller (ADR 12).
@ApplicationModule(allowedDependencies = {"access", "client", "routing", "server"})
@NullMarked
package com.winemall.gateway.cache;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
