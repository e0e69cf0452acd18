/// The dead letters of all services in one list. Each service keeps its own.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.orchestrator.deadletters;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
