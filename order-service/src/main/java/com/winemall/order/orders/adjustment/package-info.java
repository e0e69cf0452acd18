/// Parts of orders that are cancelled, refunded or replaced while the order goes on with the rest.
@NullMarked
package com.winemall.order.orders.adjustment;

import org.jspecify.annotations.NullMarked;
