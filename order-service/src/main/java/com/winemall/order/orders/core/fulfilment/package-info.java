/// How an order reaches its customer: its address, packing, shipping and pick-up, and the holds
/// that keep it in the shop.
@NamedInterface("fulfilment")
@NullMarked
package com.winemall.order.orders.core.fulfilment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
