/// Shared gateway infrastructure: the web server, the request pipeline, problem documents (RFC
/// 9457) and tracing. Start with [RequestDispatcher].
@ApplicationModule(allowedDependencies = {"client"})
@NullMarked
package com.winemall.gateway.server;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
