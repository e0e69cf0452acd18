/// What the gateway's jobs have in common: the web server, the way of a request through it, quotas,
/// problem documents (RFC 9457) and traces. Start reading at [RequestDispatcher].
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.gateway.server;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
