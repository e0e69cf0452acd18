package com.winemall.starter.web;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares the [problems][Problem] that a controller method can return, besides those that every
/// operation can have. The OpenAPI document lists them, and an integration test fails if it
/// receives any other (ADR 43).
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface ProblemCodes {

    /// Each is a status and a code, such as `404 ORDER_NOT_FOUND`.
    String[] value();
}
