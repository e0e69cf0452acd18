package com.winemall.starter.clients;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The read timeout for clients of the annotated interface. An interface without this annotation
/// gets [#DEFAULT_SECONDS].
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ReadTimeout {

    int DEFAULT_SECONDS = 5;

    int seconds();
}
