/// Gives a customer more time to pay an order, as long as no other customer waits for its wine.
@NullMarked
package com.winemall.order.orders.extension;

import org.jspecify.annotations.NullMarked;
