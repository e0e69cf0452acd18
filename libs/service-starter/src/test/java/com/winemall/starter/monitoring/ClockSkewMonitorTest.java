package com.winemall.starter.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.monitoring.DatabaseState.ClockOffset;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.dao.QueryTimeoutException;

class ClockSkewMonitorTest {

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private Instant now = Instant.parse("2026-03-05T04:00:00Z");
    private Supplier<Instant> redis = () -> now;
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final ClockSkewMonitor clockSkewMonitor =
            new ClockSkewMonitor(
                    List.of(
                            new ServerClock("Redis", () -> redis.get()),
                            new ServerClock("PostgreSQL", () -> now.plusSeconds(2))),
                    clock,
                    meters);

    @Test
    void a_clock_that_is_three_minutes_behind_is_reported_until_it_is_set() {
        redis = () -> now.minusSeconds(180);

        clockSkewMonitor.measure();

        assertThat(clockSkewMonitor.differing())
                .containsExactly(new ClockOffset("Redis", -180_000));
        assertThat(gauge("Redis")).isEqualTo(-180);
        assertThat(gauge("PostgreSQL")).isEqualTo(2);

        redis = () -> now;
        clockSkewMonitor.measure();

        assertThat(clockSkewMonitor.differing()).isEmpty();
    }

    @Test
    void a_slow_response_is_no_difference() {
        redis =
                () -> {
                    now = now.plusSeconds(30);
                    return now.minusSeconds(1);
                };

        clockSkewMonitor.measure();

        assertThat(gauge("Redis")).isZero();
    }

    @Test
    void a_server_that_is_down_keeps_its_offset_and_does_not_hide_the_other() {
        redis = () -> now.plusSeconds(5);
        clockSkewMonitor.measure();
        redis =
                () -> {
                    throw new QueryTimeoutException("Redis is down");
                };

        clockSkewMonitor.measure();

        assertThat(clockSkewMonitor.differing()).containsExactly(new ClockOffset("Redis", 5_000));
        assertThat(gauge("PostgreSQL")).isEqualTo(2);
    }

    private double gauge(String server) {
        return meters.get("winemall.clock.offset")
                .tag("server", server)
                .timeGauge()
                .value(TimeUnit.SECONDS);
    }
}
