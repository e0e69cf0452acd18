/// The rows of orders. Each feature has the repositories of its own tables.
@NamedInterface("storage")
@NullMarked
package com.winemall.order.orders.storage;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
