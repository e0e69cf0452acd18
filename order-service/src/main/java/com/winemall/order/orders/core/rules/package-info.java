/// The business rules, one class per subject, and their unit of work. Start with `LockedOrder`.
/// Calls go one way, and `ConsequenceRules` runs what follows from a payment or an order's end.
@NamedInterface("rules")
@NullMarked
package com.winemall.order.orders.core.rules;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
