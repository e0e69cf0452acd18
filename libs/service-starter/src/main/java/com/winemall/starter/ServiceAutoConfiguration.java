package com.winemall.starter;

import com.github.f4b6a3.uuid.factory.standard.TimeOrderedEpochFactory;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;

/// The clock, the [IdGenerator] and the scheduler of a service.
@AutoConfiguration(before = TaskSchedulingAutoConfiguration.class)
@EnableScheduling
public class ServiceAutoConfiguration {

    /// Ticks in microseconds, as PostgreSQL stores them, so that an instant is the same when read.
    @Bean
    @ConditionalOnMissingBean
    Clock clock() {
        return Clock.tick(Clock.systemUTC(), Duration.of(1, ChronoUnit.MICROS));
    }

    /// Other services derive the order time from the order ID, so IDs use this clock.
    @Bean
    IdGenerator idGenerator(Clock clock) {
        return new TimeOrderedEpochFactory(clock)::create;
    }

    /// With virtual threads Spring Boot runs all scheduled tasks on one scheduler thread: one that
    /// waits for Kafka would delay all others.
    @Bean
    @ConditionalOnMissingBean
    TaskScheduler taskScheduler(ThreadPoolTaskSchedulerBuilder builder) {
        return builder.build();
    }
}
