/// The domain model of orders and payments. It is plain Java, with the time and new IDs passed in.
/// This package has the order aggregate and its unit of work, and each subject has a subpackage.
/// Start with [com.winemall.order.orders.core.LockedOrder].
@NamedInterface("core")
@NullMarked
package com.winemall.order.orders.core;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
