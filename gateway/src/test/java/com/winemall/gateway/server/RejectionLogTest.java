package com.winemall.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RejectionLogTest {

    private final Logger logger = (Logger) LoggerFactory.getLogger(RejectionLog.class);
    private final ListAppender<ILoggingEvent> written = new ListAppender<>();
    private Instant now = Instant.parse("2026-03-05T05:00:00Z");
    private final RejectionLog log = new RejectionLog(() -> now);

    @BeforeEach
    void listen() {
        written.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(written);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(written);
        logger.setLevel(null);
    }

    @Test
    void only_rejections_are_logged_and_only_with_the_beginning_of_their_paths() {
        log.record(GatewayProblem.NOT_FOUND, "/api/wines", InetAddress.getLoopbackAddress());
        reject("192.0.2.1");

        assertThat(lines())
                .containsExactly(
                        "clientIp=192.0.2.1 call=/api/coupons/** code=UNAUTHENTICATED omitted=0");
    }

    @Test
    void a_network_beyond_its_share_is_counted_and_does_not_silence_the_others() {
        IntStream.range(0, RejectionLog.LINES_PER_ADDRESS + 400)
                .forEach(i -> reject("2001:db8::" + i));

        reject("192.0.2.1");

        assertThat(lines()).hasSize(RejectionLog.LINES_PER_ADDRESS + 1);
        assertThat(lines().getLast()).contains("192.0.2.1").endsWith("omitted=400");
    }

    @Test
    void all_addresses_together_have_a_bound_for_each_minute() {
        IntStream.range(0, RejectionLog.LINES_PER_MINUTE + 3)
                .forEach(i -> reject("2001:db8:" + i + "::1"));

        now = now.plusSeconds(60);
        reject("192.0.2.1");

        assertThat(lines()).hasSize(RejectionLog.LINES_PER_MINUTE + 1);
        assertThat(lines().getLast()).endsWith("omitted=3");
    }

    private void reject(String address) {
        log.record(
                GatewayProblem.UNAUTHENTICATED,
                "/api/coupons/SPRING",
                InetAddress.ofLiteral(address));
    }

    private List<String> lines() {
        return written.list.stream()
                .map(line ->
                        line.getKeyValuePairs().stream()
                                .map(it -> it.key + "=" + it.value)
                                .collect(Collectors.joining(" ")))
                .toList();
    }
}
