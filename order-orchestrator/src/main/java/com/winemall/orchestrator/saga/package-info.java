/// The orchestrated order saga. Start with [com.winemall.orchestrator.saga.PlaceOrderSaga], which
/// defines the steps and compensations, and [com.winemall.orchestrator.saga.Decider], the state
/// machine.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.orchestrator.saga;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
