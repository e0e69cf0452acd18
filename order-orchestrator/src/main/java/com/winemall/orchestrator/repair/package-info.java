/// Repairs orders that are inconsistent across services (ADR 15). Start with [OrderRepair].
@ApplicationModule(allowedDependencies = {"saga", "saga::execution"})
@NullMarked
package com.winemall.orchestrator.repair;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
