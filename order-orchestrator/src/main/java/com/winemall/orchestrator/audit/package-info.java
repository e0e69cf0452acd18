/// Checks the invariants of the whole shop: each service checks its own tables, and this package
/// compares what the services know about each order.
@ApplicationModule(allowedDependencies = {"saga"})
@NullMarked
package com.winemall.orchestrator.audit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
