/// What an order costs: its lines, its discount, its delivery, and what it owes after each change
/// (ADR 82).
@NamedInterface("billing")
@NullMarked
package com.winemall.order.orders.core.billing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
