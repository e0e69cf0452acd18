package com.winemall.starter.jobs;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/// Runs the queries behind a service's gauges in the background, so that a scrape never waits for
/// the database (ADR 27). Every instance reports the same values, so they must not be added up.
///
/// Declare a query while the beans are created; a later one never runs. Each query is a scheduled
/// task of its own. One that fails is logged and retried, and its gauges keep their last values.
public final class GaugePoller implements SchedulingConfigurer {

    /// The default polling interval.
    public static final Duration INTERVAL = Duration.ofSeconds(15);

    private final List<FixedDelayTask> tasks = new CopyOnWriteArrayList<>();
    private final MeterRegistry meters;

    public GaugePoller(MeterRegistry meters) {
        this.meters = meters;
    }

    /// Registers a gauge without tags, which is zero until its query has run.
    public void count(String name, String description, LongSupplier query) {
        var latest = poll(INTERVAL, 0L, query::getAsLong);
        Gauge.builder(name, latest).description(description).register(meters);
    }

    /// Returns the latest result of a query, from which the caller makes its gauges.
    ///
    /// @param initial the value returned until the query has run
    public <T> Supplier<T> poll(Duration interval, T initial, Supplier<T> query) {
        var latest = new AtomicReference<>(initial);
        refresh(interval, () -> latest.set(query.get()));
        return () -> Objects.requireNonNull(latest.get());
    }

    /// Runs a query that updates its gauges itself, such as the rows of a `MultiGauge`.
    public void refresh(Duration interval, Runnable query) {
        tasks.add(new FixedDelayTask(query, interval, Duration.ZERO));
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        tasks.forEach(registrar::addFixedDelayTask);
    }
}
