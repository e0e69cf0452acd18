/// Prepares the checkout: a customer's saved choices, and all else that an order needs before it
/// can be paid.
@NamedInterface("checkout")
@NullMarked
package com.winemall.order.fulfilment.checkout;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
