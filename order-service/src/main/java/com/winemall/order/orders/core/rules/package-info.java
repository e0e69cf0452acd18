/// The business rules, one class per subject, and their unit of work. Start with `LockedOrder`.
@NamedInterface("rules")
@NullMarked
package com.winemall.order.orders.core.rules;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
