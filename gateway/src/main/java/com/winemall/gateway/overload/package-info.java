/// Overload protection: load shedding ([LoadSheddingFilter], ADR 12) and the virtual [WaitingRoom]
/// (ADR 107). Both react to the [LoadMonitor].
@ApplicationModule(allowedDependencies = {"access", "client", "ratelimit", "routing", "server"})
@NullMarked
package com.winemall.gateway.overload;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
