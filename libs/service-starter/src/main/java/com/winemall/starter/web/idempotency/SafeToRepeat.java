package com.winemall.starter.web.idempotency;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Exempts a controller method from [ResponseReplayFilter], so that a retry runs again. Use it for
/// a frequent request that changes nothing or recognises a retry itself, and for a public one that
/// returns a credential for a body that could be guessed.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SafeToRepeat {}
