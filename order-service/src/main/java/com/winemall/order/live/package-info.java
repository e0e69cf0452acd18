/// Sends the changes of customers' orders, waitlist positions and coupons to the gateways, which
/// have the connections of the open pages (ADR 52).
@ApplicationModule(allowedDependencies = {"orders :: *", "orders"})
@NullMarked
package com.winemall.order.live;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
