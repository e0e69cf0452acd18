/// The WebSockets of open pages, which end at the gateway (ADR 52). Start reading at
/// [WebSocketRoute].
@ApplicationModule(
        allowedDependencies = {
            "authentication",
            "entries",
            "overload",
            "problem",
            "ratelimit",
            "routing",
            "server",
            "shared"
        })
@NullMarked
package com.winemall.gateway.live;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
