/// Stores the limits of unpaid bottles that the merchant has raised for single customers.
@NullMarked
package com.winemall.order.orders.limits;

import org.jspecify.annotations.NullMarked;
