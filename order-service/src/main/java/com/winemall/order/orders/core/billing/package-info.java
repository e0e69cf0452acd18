/// What an order, or a box of orders, owes after each change (ADR 82), and the adjustments that
/// record those changes.
@NamedInterface("billing")
@NullMarked
package com.winemall.order.orders.core.billing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
