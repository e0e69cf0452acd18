/// Cancels orders or some of their lines, quotes what that refunds, and sends replacements.
@NamedInterface("adjustment")
@NullMarked
package com.winemall.order.orders.adjustment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
