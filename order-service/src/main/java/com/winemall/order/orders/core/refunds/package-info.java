/// Refunds, disputes and chargebacks (ADR 41).
@NamedInterface("refunds")
@NullMarked
package com.winemall.order.orders.core.refunds;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
