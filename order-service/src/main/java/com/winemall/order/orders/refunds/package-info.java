/// Refunds by staff, and the job that follows each refund at the provider (ADR 41).
@NamedInterface("refunds")
@NullMarked
package com.winemall.order.orders.refunds;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
