/// Aggregates the database status of all services.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.orchestrator.databases;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
