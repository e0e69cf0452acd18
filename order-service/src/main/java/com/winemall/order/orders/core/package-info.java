/// The rules of orders and of their money. They are plain Java, and are given the time and new ids.
/// This package has the order and its transaction, and each subject has a package below it. Start
/// reading at [com.winemall.order.orders.core.LockedOrder].
@NamedInterface("core")
@NullMarked
package com.winemall.order.orders.core;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
