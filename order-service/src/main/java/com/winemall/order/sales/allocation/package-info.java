/// Allocations: their lists, their logs and the customers' shares.
@NullMarked
package com.winemall.order.sales.allocation;

import org.jspecify.annotations.NullMarked;
