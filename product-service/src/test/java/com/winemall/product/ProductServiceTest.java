package com.winemall.product;

import com.winemall.test.RunningClock;
import com.winemall.test.ServiceTest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Import;

/// The whole service, started once for all tests, with a clock that the tests advance.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ServiceTest
@Import(RunningClock.class)
public @interface ProductServiceTest {}
