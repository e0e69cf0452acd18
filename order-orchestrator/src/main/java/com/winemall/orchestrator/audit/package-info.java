/// The consistency audit. Each service checks the invariants of its own tables, and this package
/// reconciles orders across services.
@ApplicationModule(allowedDependencies = {"saga", "saga::execution"})
@NullMarked
package com.winemall.orchestrator.audit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
