/// A payment, its deadline extensions, and the port to the provider that advances it (ADR 14).
@NamedInterface("core.payments")
@NullMarked
package com.winemall.order.orders.core.payments;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
