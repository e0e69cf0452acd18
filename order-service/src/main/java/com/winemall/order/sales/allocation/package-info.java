/// Allocations: the merchant gives each customer a number of bottles and some days to decide. Start
/// reading at [LockedAllocation].
@NullMarked
package com.winemall.order.sales.allocation;

import org.jspecify.annotations.NullMarked;
