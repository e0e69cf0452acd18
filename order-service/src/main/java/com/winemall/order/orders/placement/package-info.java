/// Places orders, for customers and for staff, and shows customers their own.
@NamedInterface("placement")
@NullMarked
package com.winemall.order.orders.placement;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
