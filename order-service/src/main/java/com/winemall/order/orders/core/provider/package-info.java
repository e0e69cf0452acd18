/// The port to the payment provider, with its requests and responses (ADR 14).
@NamedInterface("provider")
@NullMarked
package com.winemall.order.orders.core.provider;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
