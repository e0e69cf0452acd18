/// What becomes of the orders of customers who delete their accounts.
@NullMarked
package com.winemall.order.orders.accounts;

import org.jspecify.annotations.NullMarked;
