/// Online payments, payment methods and more time to pay. Money is captured after the stock is
/// committed, and at most once.
@NamedInterface("payments")
@NullMarked
package com.winemall.order.orders.payments;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
