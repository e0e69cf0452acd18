/// Orders with their payments, refunds and disputes. The saga decides whether an order can be paid:
/// this module publishes `OrderPlaced` and applies the outcomes. Other modules change orders only
/// through [com.winemall.order.orders.OrderChangeService].
@ApplicationModule(allowedDependencies = {"shop"})
@NullMarked
package com.winemall.order.orders;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
