/// Authentication, CSRF and CORS checks, rate limiting and request size limits. Start with
/// [AuthenticationFilter].
@ApplicationModule(allowedDependencies = {"routing", "server"})
@NullMarked
package com.winemall.gateway.access;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
