package com.winemall.orchestrator;

import com.winemall.test.ServiceTest;
import com.winemall.test.TestClock;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/// The whole service, started once for all tests, with a clock that the tests control.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ServiceTest
@TestInstance(Lifecycle.PER_CLASS)
@Import(OrchestratorServiceTest.StandingClock.class)
public @interface OrchestratorServiceTest {

    @TestConfiguration(proxyBeanMethods = false)
    class StandingClock {

        @Bean
        TestClock testClock() {
            return new TestClock(TestClock.now());
        }
    }
}
