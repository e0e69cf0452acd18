/// Limits the bottles that a customer or a network may hold without paying.
@NamedInterface("limits")
@NullMarked
package com.winemall.order.orders.limits;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
