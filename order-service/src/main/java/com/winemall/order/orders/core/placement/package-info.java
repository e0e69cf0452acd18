/// Where an order comes from, and the terms under which it was placed.
@NamedInterface("placement")
@NullMarked
package com.winemall.order.orders.core.placement;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
