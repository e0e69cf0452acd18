/// The deadlines to pay and to collect, and what moves them.
@NamedInterface("deadlines")
@NullMarked
package com.winemall.order.orders.core.deadlines;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
