/// Gives a customer more time to pay an order, as long as no other customer waits for its wine.
/// Staff can always give more time, to pay and to collect.
@NullMarked
package com.winemall.order.orders.extension;

import org.jspecify.annotations.NullMarked;
