/// The rules of limited sales. They are plain Java, and are given the time, new ids and the stored
/// records. Start reading at [com.winemall.order.sales.core.LockedSale].
@NullMarked
package com.winemall.order.sales.core;

import org.jspecify.annotations.NullMarked;
