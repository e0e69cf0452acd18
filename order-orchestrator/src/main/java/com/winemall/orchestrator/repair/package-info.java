/// The repairs of an order about which the services disagree (ADR 69). Start reading at
/// [OrderRepair].
@ApplicationModule(allowedDependencies = {"saga"})
@NullMarked
package com.winemall.orchestrator.repair;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
