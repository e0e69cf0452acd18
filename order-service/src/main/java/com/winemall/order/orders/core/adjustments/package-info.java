/// Partial cancellations and partial refunds, which take units or money out of an order (ADR 31).
@NamedInterface("adjustments")
@NullMarked
package com.winemall.order.orders.core.adjustments;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
