package com.winemall.local.bench;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// Generates load with many concurrent clients.
///
/// @param clients the maximum number of concurrent calls
/// @param perSecond calls started each second; 0: each client starts its next call at once
public record Load(int clients, int perSecond) {

    private static final long LATENCY_MICROS_MAX = Duration.ofMinutes(2).toNanos() / 1000;

    /// Makes this number of calls.
    ///
    /// @param call a function that takes the request index, and returns whether the result was as
    ///   expected
    Result run(int calls, IntPredicate call) {
        var latencies = histogram();
        var next = new AtomicInteger();
        var failed = new AtomicInteger();
        long startedAt = System.nanoTime();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int client = 0; client < clients; client++) {
                threads.execute(() -> {
                    for (int i = next.getAndIncrement(); i < calls; i = next.getAndIncrement()) {
                        long start = perSecond == 0 ? System.nanoTime() : startedAt + startOf(i);
                        awaitMoment(start);
                        if (!call.test(i)) {
                            failed.incrementAndGet();
                        }
                        record(latencies, start);
                    }
                });
            }
        }
        return new Result(
                calls - failed.get(),
                failed.get(),
                Duration.ofNanos(System.nanoTime() - startedAt),
                latencies);
    }

    /// Of latencies in microseconds.
    static ConcurrentHistogram histogram() {
        return new ConcurrentHistogram(LATENCY_MICROS_MAX, 3);
    }

    static void record(Histogram latencies, long start) {
        long micros = (System.nanoTime() - start) / 1000;
        latencies.recordValue(Math.min(micros, LATENCY_MICROS_MAX));
    }

    /// When a call is due, after the start. With a rate, the latency of a late call is measured
    /// from this time, because a customer would have waited, too.
    private long startOf(int call) {
        return Math.round(call * 1e9 / perSecond);
    }

    static void awaitMoment(long moment) {
        for (long remaining = moment - System.nanoTime();
                remaining > 0;
                remaining = moment - System.nanoTime()) {
            LockSupport.parkNanos(remaining);
        }
    }

    /// @param latencies the latencies from request to outcome, in microseconds
    record Result(int succeeded, int failed, Duration elapsed, Histogram latencies) {

        double perSecond() {
            return succeeded / (elapsed.toNanos() / 1e9);
        }

        double millisAt(double percentile) {
            return latencies.getValueAtPercentile(percentile) / 1000.0;
        }
    }
}
