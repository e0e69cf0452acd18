/// Value objects for fulfilment: addresses, stores, shipments, pick-ups and holds.
@NamedInterface("fulfilment")
@NullMarked
package com.winemall.order.orders.core.fulfilment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
