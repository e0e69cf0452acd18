package com.winemall.settings.sections;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares a field of a [Section] as a setting with a single value: a `boolean`, an `int`, a
/// `long`, a `BigDecimal` with at most two decimals, a `Duration`, a `String` or an enum. Its
/// default, its validation, its schema in the API and the limits of its input in the console follow
/// from this declaration (ADR 61).
///
/// Values are written as in a property file, such as `24`, `5m` or `OFF`. The bounds apply when the
/// merchant saves the section, so a value that was saved under wider bounds stays in force.
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Setting {

    /// The default, which applies until the merchant saves a value. Only a `@Nullable` field, and
    /// one that `InitialSettings` derives from others, can do without it.
    String initial() default "";

    /// The minimum number, duration or string length.
    String min() default "0";

    /// The maximum number, duration or string length. Required for these types.
    String max() default "";

    /// Whether the number is an amount in the minor unit of the shop's currency.
    boolean money() default false;

    /// Whether a request has to give the value. A setting that is added to a released section
    /// cannot be required. A request without it keeps the value, or clears a `@Nullable` field.
    boolean required() default false;

    /// The property with which an installation can override [#initial]. Few settings need one. It
    /// also has to be in `known-settings.txt`.
    String property() default "";
}
