package com.winemall.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/// A test that uses [Backends]. Skipped if they are not available.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@EnabledIf(
        value = "com.winemall.test.Backends#areAvailable",
        disabledReason = "-Pcontainers needs a running Docker engine")
public @interface NeedsBackends {}
