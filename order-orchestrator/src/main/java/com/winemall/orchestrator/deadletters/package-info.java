/// Aggregates the dead letters of all services. Each service stores its own.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.orchestrator.deadletters;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
