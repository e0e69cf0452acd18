/// Offline payments, at pick-up or by bank transfer, which staff record (ADR 87).
/// `ReinstatementRules` handles payments that arrive after the order has lapsed (ADR 98).
@NamedInterface("offlinepayments")
@NullMarked
package com.winemall.order.orders.core.offlinepayments;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
