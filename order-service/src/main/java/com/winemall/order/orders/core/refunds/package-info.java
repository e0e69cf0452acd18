/// Refunds, disputes and chargebacks (ADR 41), and returns (withdrawals, in consumer law).
@NamedInterface("core.refunds")
@NullMarked
package com.winemall.order.orders.core.refunds;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
