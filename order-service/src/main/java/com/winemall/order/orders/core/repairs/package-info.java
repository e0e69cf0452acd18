/// The repairs of the audit: keeping or ending an order whose records are in doubt, and
/// republishing its lost events (ADR 69).
@NamedInterface("repairs")
@NullMarked
package com.winemall.order.orders.core.repairs;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
