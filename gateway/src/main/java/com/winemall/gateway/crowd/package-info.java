/// Handles flash sale traffic spikes: batched entries ([EntryService]) and token refreshes (ADR 51,
/// 77), WebSockets ([WebSocketConnectionRegistry]), the [MicroCache] and [LoadSheddingFilter] (ADR 52),
/// and the [WaitingRoom] (ADR 107).
@ApplicationModule(allowedDependencies = {"access", "routing", "server"})
@NullMarked
package com.winemall.gateway.crowd;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
