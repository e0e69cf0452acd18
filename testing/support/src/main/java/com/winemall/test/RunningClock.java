package com.winemall.test;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.scheduling.TaskScheduler;

/// Gives a service under test [TestClock#RUNNING]. When a test advances that clock, the service's
/// scheduled tasks run, and its releases open in Redis. Leases keep the time of the database.
@TestConfiguration(proxyBeanMethods = false)
public class RunningClock {

    /// As in `service-defaults.yaml`.
    private static final int SCHEDULER_THREADS = 8;

    @Bean
    @Primary
    TestClock runningClock() {
        return TestClock.RUNNING;
    }

    @Bean
    TaskScheduler taskScheduler() {
        var scheduler = new TestScheduler(TestClock.RUNNING);
        scheduler.setPoolSize(SCHEDULER_THREADS);
        scheduler.setThreadNamePrefix("scheduling-");
        return scheduler;
    }

    @Bean
    static BeanPostProcessor advancedRedisTime() {
        return new AdvancedRedisTime(TestClock.RUNNING);
    }
}
