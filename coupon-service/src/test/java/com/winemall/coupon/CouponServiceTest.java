package com.winemall.coupon;

import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.test.RunningClock;
import com.winemall.test.ServiceTest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.test.context.TestPropertySource;

/// Starts the service once for all tests, with a clock that the tests advance.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ServiceTest
@Import({RunningClock.class, CouponServiceTest.Limits.class, Mall.class})
@TestPropertySource(
        properties = {
            "spring.data.redis.timeout=10s",
            "winemall.first-come.receipt-key=" + CouponServiceTest.RECEIPT_KEY
        })
public @interface CouponServiceTest {

    String RECEIPT_KEY =
            """
            {"kty":"EC","crv":"P-256","kid":"test",\
            "d":"rePbz1zVGY2qLJone5F77hpmj2gJ5X96WyDDerYoji4",\
            "x":"mLVdC_rPUCqLWaBudM4l5AC9s1fPa2hP8lS1BCq2IZE",\
            "y":"2A9smFrnqlNUu0faKwGCaVz815x3Mhkcen5v2OTz3hs"}\
            """;

    @TestConfiguration(proxyBeanMethods = false)
    class Limits {

        /// A busy machine gets more time for a commit, and a crashed instance is replaced sooner.
        @Bean
        @Primary
        FirstComeLimits limitsOfTests() {
            var defaults = FirstComeLimits.DEFAULT;
            return new FirstComeLimits(
                    defaults.batchMax(),
                    Duration.ofSeconds(10),
                    defaults.reconcileInterval(),
                    Duration.ofMillis(500));
        }
    }
}
