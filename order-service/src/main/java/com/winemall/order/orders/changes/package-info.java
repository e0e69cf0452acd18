/// Which orders have changed since a cursor, and which member of staff or API key has changed them
/// (ADR 36).
@NamedInterface("changes")
@NullMarked
package com.winemall.order.orders.changes;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
