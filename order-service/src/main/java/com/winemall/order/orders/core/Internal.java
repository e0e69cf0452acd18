package com.winemall.order.orders.core;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/// Marks what is public only because the core has several packages. Code outside the core must not
/// use it, because it would change an order without the checks of a rule. `ArchitectureTest`
/// enforces that.
@Documented
@Target({ElementType.TYPE, ElementType.CONSTRUCTOR, ElementType.METHOD, ElementType.FIELD})
public @interface Internal {}
