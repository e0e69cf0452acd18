/// Payment and pick-up deadlines, and their extensions.
@NamedInterface("deadlines")
@NullMarked
package com.winemall.order.orders.core.deadlines;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
