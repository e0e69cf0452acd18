/// What lets ten thousand customers arrive at once: [Entries] and renewals of logins in batches
/// (ADR 51, 77), the [PageConnections], the [MicroCache] and [LoadShedding] (ADR 52), and the
/// [WaitingRoom] (ADR 107).
@ApplicationModule(allowedDependencies = {"access", "routing", "server"})
@NullMarked
package com.winemall.gateway.crowd;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
