/// Durable, database-backed background work: polling jobs, leased jobs and retention policies. The
/// work survives restarts and is shared by all instances of a service.
@NullMarked
package com.winemall.starter.jobs;

import org.jspecify.annotations.NullMarked;
