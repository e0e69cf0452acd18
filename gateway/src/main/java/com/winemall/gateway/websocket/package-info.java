/// WebSocket connections, subscriptions and live updates (ADR 12). Start with [WebSocketRoute].
@ApplicationModule(
        allowedDependencies = {
            "access",
            "batching",
            "cache",
            "client",
            "overload",
            "routing",
            "server"
        })
@NullMarked
package com.winemall.gateway.websocket;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
