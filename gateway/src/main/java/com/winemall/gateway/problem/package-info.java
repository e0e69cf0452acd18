/// Error responses of the gateway itself, as problem documents (RFC 9457).
@ApplicationModule(allowedDependencies = {"ratelimit", "tracing"})
@NullMarked
package com.winemall.gateway.problem;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
