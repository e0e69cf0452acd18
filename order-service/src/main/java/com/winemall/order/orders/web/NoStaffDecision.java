package com.winemall.order.orders.web;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks an operation that changes a sale or one of its orders without deciding who gets a bottle:
/// a user's own entry, or the cellar's work. Staff who have entered the sale may call it.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface NoStaffDecision {}
