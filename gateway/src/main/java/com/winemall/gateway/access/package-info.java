/// Authentication, CSRF and CORS checks, and limits on connections and request sizes. Start with
/// [AuthenticationFilter].
@ApplicationModule(allowedDependencies = {"client", "ratelimit", "routing", "server"})
@NullMarked
package com.winemall.gateway.access;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
