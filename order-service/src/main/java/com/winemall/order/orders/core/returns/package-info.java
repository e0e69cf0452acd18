/// Returns (withdrawals, in consumer law) and replacements.
@NamedInterface("returns")
@NullMarked
package com.winemall.order.orders.core.returns;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
