package com.winemall.firstcome.admission;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;

/// Reports how many people wait in the queues of all pools. Every instance counts the same rows, so
/// the values of several instances must not be added up.
public class QueueGauge {

    private final JdbcClient jdbc;

    private volatile long waiting;

    QueueGauge(JdbcClient jdbc, MeterRegistry meters) {
        this.jdbc = jdbc;
        Gauge.builder("winemall.pool.waiting", () -> waiting)
                .description("people in the queues of all pools")
                .register(meters);
    }

    @Scheduled(fixedDelay = 15, timeUnit = TimeUnit.SECONDS)
    void count() {
        waiting =
                jdbc.sql("select count(*) from place where state = 'WAITING'")
                        .query(Long.class)
                        .single();
    }
}
