/// Runs the sagas: loads and stores them, applies messages and timeouts, and reports their state.
@NamedInterface
@NullMarked
package com.winemall.orchestrator.saga.execution;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
