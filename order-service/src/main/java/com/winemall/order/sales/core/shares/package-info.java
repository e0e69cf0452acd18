/// The balances of an allocation, and what a customer can do with a share. This layer reads a sale
/// but never changes it. Start at [LockedShare].
@NullMarked
package com.winemall.order.sales.core.shares;

import org.jspecify.annotations.NullMarked;
