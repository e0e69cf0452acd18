/// Value objects for prices: an order's lines, discounts, bill and VAT.
@NamedInterface("pricing")
@NullMarked
package com.winemall.order.orders.core.pricing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
