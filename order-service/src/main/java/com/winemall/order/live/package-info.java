/// Sends the changes of customers' orders, waitlist positions and coupons to the gateways, which
/// hold the WebSocket connections (ADR 12).
@ApplicationModule(allowedDependencies = {"orders :: *", "orders", "fulfilment :: checkout"})
@NullMarked
package com.winemall.order.live;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
