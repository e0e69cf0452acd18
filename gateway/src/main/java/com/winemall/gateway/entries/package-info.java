/// Entries to sales and claims of coupons wait here in the order of their arrival, and go to their
/// service in batches (ADR 51).
@ApplicationModule(
        allowedDependencies = {
            "authentication",
            "overload",
            "problem",
            "ratelimit",
            "routing",
            "server"
        })
@NullMarked
package com.winemall.gateway.entries;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
