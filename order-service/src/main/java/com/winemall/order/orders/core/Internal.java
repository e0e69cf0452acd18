package com.winemall.order.orders.core;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/// Marks members that are public only because a higher layer of the core needs them. Using them
/// from outside would bypass the business rules, so `ArchitectureTest` forbids it.
@Documented
@Target({ElementType.TYPE, ElementType.CONSTRUCTOR, ElementType.METHOD, ElementType.FIELD})
public @interface Internal {}
