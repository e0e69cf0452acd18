/// Routing, load balancing, timeouts, circuit breakers and bulkheads for upstream requests. Start
/// with [Routes].
@ApplicationModule(allowedDependencies = {"client", "server"})
@NullMarked
package com.winemall.gateway.routing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
