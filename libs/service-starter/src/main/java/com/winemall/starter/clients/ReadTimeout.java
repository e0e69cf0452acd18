package com.winemall.starter.clients;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// How long the client of an interface waits for an answer. An interface without this annotation
/// gets [#DEFAULT_SECONDS].
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ReadTimeout {

    int DEFAULT_SECONDS = 5;

    int seconds();
}
