/// Batches sale entries and coupon claims ([EntryService], ADR 51), and token refreshes
/// ([TokenRefreshRoute]).
@ApplicationModule(
        allowedDependencies = {"access", "client", "overload", "ratelimit", "routing", "server"})
@NullMarked
package com.winemall.gateway.batching;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
