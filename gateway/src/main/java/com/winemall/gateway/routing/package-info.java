/// Which path leads to which service, and how that service is called.
@ApplicationModule(allowedDependencies = {"problem", "ratelimit", "tracing"})
@NullMarked
package com.winemall.gateway.routing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
