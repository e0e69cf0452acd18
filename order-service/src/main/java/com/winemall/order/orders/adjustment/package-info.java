/// Parts of orders that are cancelled, refunded or replaced while the rest of the order stays
/// active.
@NullMarked
package com.winemall.order.orders.adjustment;

import org.jspecify.annotations.NullMarked;
