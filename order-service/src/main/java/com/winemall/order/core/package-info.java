/// The rules of orders and of their money. Plain Java that is told the time and its ids. Start
/// reading at [com.winemall.order.core.LockedOrder].
@NullMarked
package com.winemall.order.core;

import org.jspecify.annotations.NullMarked;
