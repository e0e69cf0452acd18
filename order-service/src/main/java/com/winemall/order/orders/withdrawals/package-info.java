/// Returns within the statutory withdrawal period.
@NullMarked
package com.winemall.order.orders.withdrawals;

import org.jspecify.annotations.NullMarked;
