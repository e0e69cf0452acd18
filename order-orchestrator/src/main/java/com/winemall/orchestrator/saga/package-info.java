/// The saga of one order. Start reading at [com.winemall.orchestrator.saga.PlaceOrderSaga], which
/// lists its steps, and [com.winemall.orchestrator.saga.Decider], which decides what each message
/// does.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.orchestrator.saga;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
