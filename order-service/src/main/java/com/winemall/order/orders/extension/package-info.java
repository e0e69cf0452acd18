/// More time to pay an order, while no other customer waits for its wine.
@NullMarked
package com.winemall.order.orders.extension;

import org.jspecify.annotations.NullMarked;
