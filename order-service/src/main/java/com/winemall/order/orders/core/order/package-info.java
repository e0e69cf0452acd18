/// The order aggregate and its state machine. Only this package writes an order's state.
@NamedInterface("order")
@NullMarked
package com.winemall.order.orders.core.order;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
