/// Background work that is kept as rows: polling jobs, leased jobs and retention policies. No work
/// is forgotten when an instance stops, and all instances of a service share it.
@NullMarked
package com.winemall.starter.jobs;

import org.jspecify.annotations.NullMarked;
