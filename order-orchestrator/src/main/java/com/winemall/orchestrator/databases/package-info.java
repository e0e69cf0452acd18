/// Aggregates the database status of all services, and reports the state of the backups.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.orchestrator.databases;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
