package com.winemall.starter.monitoring;

import com.winemall.starter.monitoring.DatabaseState.ClockOffset;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.scheduling.annotation.Scheduled;

/// Measures the clock skew between each [ServerClock] and this instance. Deadlines are written by
/// one clock and read by another, so skew delays emails, or keeps an open release closed.
class ClockSkewMonitor {

    /// The alert `ClockSkew` has the same limit.
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    private static final Logger log = LoggerFactory.getLogger(ClockSkewMonitor.class);

    private final List<ServerClock> servers;
    private final Clock clock;
    private final Map<String, Duration> offsets = new ConcurrentHashMap<>();

    ClockSkewMonitor(List<ServerClock> servers, Clock clock, MeterRegistry meters) {
        this.servers = servers;
        this.clock = clock;
        for (var server : servers) {
            TimeGauge.builder(
                            "winemall.clock.offset",
                            () -> offsetOf(server).toMillis(),
                            TimeUnit.MILLISECONDS)
                    .description("how far the server's clock is ahead of this instance's")
                    .tag("server", server.server())
                    .register(meters);
        }
    }

    /// Returns the clocks whose last measured skew exceeded the tolerance.
    List<ClockOffset> differing() {
        return servers.stream()
                .filter(server -> isTooLarge(offsetOf(server)))
                .map(server -> new ClockOffset(server.server(), offsetOf(server).toMillis()))
                .toList();
    }

    @Scheduled(fixedDelay = 10, timeUnit = TimeUnit.SECONDS)
    void measure() {
        for (var server : servers) {
            try {
                var offset = measure(server);
                if (isTooLarge(offset) && !isTooLarge(offsetOf(server))) {
                    log.atWarn()
                            .addKeyValue("server", server.server())
                            .addKeyValue("aheadMillis", offset.toMillis())
                            .log("clock skew detected between server and this instance");
                }
                offsets.put(server.server(), offset);
            } catch (DataAccessException e) {
                // An outage has alerts of its own.
                log.atDebug()
                        .addKeyValue("server", server.server())
                        .setCause(e)
                        .log("clock not read; the last offset is kept");
            }
        }
    }

    /// Returns the smallest offset consistent with the response, so that latency is never mistaken
    /// for clock skew.
    private Duration measure(ServerClock server) {
        var sentAt = clock.instant();
        var serverTime = server.now().get();
        var receivedAt = clock.instant();
        if (serverTime.isBefore(sentAt)) {
            return Duration.between(sentAt, serverTime);
        }
        return serverTime.isAfter(receivedAt)
                ? Duration.between(receivedAt, serverTime)
                : Duration.ZERO;
    }

    private Duration offsetOf(ServerClock server) {
        return offsets.getOrDefault(server.server(), Duration.ZERO);
    }

    private static boolean isTooLarge(Duration offset) {
        return offset.abs().compareTo(TOLERANCE) > 0;
    }
}
