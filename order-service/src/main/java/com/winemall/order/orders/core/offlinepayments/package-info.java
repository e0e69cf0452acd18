/// Payments at pick-up or by bank transfer, whose money staff record (ADR 87). `ReinstatementRules`
/// decides about money that arrives after the order has lapsed (ADR 98).
@NamedInterface("offlinepayments")
@NullMarked
package com.winemall.order.orders.core.offlinepayments;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
