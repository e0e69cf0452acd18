/// Online payments: authorisation, capture and release, and the port to the payment provider (ADR
/// 14). `PaymentRules.confirmed` decides about a payment that is confirmed after the deadline.
@NamedInterface("payments")
@NullMarked
package com.winemall.order.orders.core.payments;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
