package com.winemall.firstcome.redis;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/// Tracks the event-time watermark of each gateway, so that a lottery is drawn only after all its
/// entries have arrived (ADR 21). Each gateway reports its [Watermark] with every batch, and at
/// least once a second.
///
/// Both methods throw Spring's `DataAccessException` if Redis does not respond. This class is
/// thread-safe.
public class WatermarkTracker {

    /// A gateway that was silent for this long has stopped, and its entries are gone with it.
    public static final Duration LEASE = Duration.ofSeconds(10);

    /// Each batch begins with a report, whose reply also serves for deciding that batch. An
    /// outdated watermark is too early, so it can only delay a draw.
    private static final Duration REUSED_FOR = Duration.ofMillis(100);

    private final PoolScriptClient scripts;
    private final String key;
    private volatile @Nullable Reading last;

    WatermarkTracker(PoolScriptClient scripts, Environment environment) {
        this.scripts = scripts;
        this.key =
                "first-come:watermarks:"
                        + environment.getRequiredProperty("spring.application.name");
    }

    public void report(Watermark watermark, Duration lease) {
        var earliest =
                scripts.watermarks(
                        key,
                        watermark.gateway(),
                        ScriptReply.micros(watermark.at()),
                        lease.toMillis());
        last = earliest == null ? null : new Reading(earliest, System.nanoTime());
    }

    /// Returns the earliest watermark of all running gateways, or null if none is running.
    public @Nullable Instant earliest() {
        var reading = last;
        return reading != null && System.nanoTime() - reading.nanos() < REUSED_FOR.toNanos()
                ? reading.earliest()
                : scripts.watermarks(key);
    }

    private record Reading(Instant earliest, long nanos) {}

    /// @param gateway the gateway ID, unique per process
    /// @param at the watermark: all entries that the gateway received before this time have been
    ///   decided
    public record Watermark(UUID gateway, Instant at) {}
}
