/// Order fulfilment: addresses, packing, shipping, pick-up and fulfilment holds.
@NamedInterface("fulfilment")
@NullMarked
package com.winemall.order.orders.core.fulfilment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
