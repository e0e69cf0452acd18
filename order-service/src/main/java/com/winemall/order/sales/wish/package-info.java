/// Customers of a sale event wish for more units than it allows, and staff grant them when it is
/// over.
@NullMarked
package com.winemall.order.sales.wish;

import org.jspecify.annotations.NullMarked;
