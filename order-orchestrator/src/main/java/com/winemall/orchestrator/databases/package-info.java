/// The state of all services' databases in one list. Each service keeps its own.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.orchestrator.databases;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
