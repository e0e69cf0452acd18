/// The domain model of orders and payments. It is plain Java, with the time and new IDs passed in.
/// Its packages are layers (ADR 13). Start with `LockedOrder` in `rules`, the top layer.
@NullMarked
package com.winemall.order.orders.core;

import org.jspecify.annotations.NullMarked;
