/// Payments that a customer's bank disputes.
@NamedInterface("disputes")
@NullMarked
package com.winemall.order.orders.disputes;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
