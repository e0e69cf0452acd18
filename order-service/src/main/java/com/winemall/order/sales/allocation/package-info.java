/// The HTTP API that only allocations have: their lists, their logs and a customer's shares.
@NullMarked
package com.winemall.order.sales.allocation;

import org.jspecify.annotations.NullMarked;
