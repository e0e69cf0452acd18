/// How the web server accepts connections and requests.
@ApplicationModule(
        allowedDependencies = {"authentication", "overload", "problem", "ratelimit", "tracing"})
@NullMarked
package com.winemall.gateway.server;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
