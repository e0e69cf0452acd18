/// A payment, its deadline extensions, and the provider requests that advance it (ADR 14).
@NamedInterface("payments")
@NullMarked
package com.winemall.order.orders.core.payments;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
