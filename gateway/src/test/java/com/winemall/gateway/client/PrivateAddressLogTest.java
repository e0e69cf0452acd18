package com.winemall.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.winemall.settings.installation.ShopUrl;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class PrivateAddressLogTest {

    private final Logger logger = (Logger) LoggerFactory.getLogger(PrivateAddressLog.class);
    private final ListAppender<ILoggingEvent> written = new ListAppender<>();
    private Instant now = Instant.parse("2026-03-05T05:00:00Z");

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

    @ParameterizedTest
    @CsvSource({
        "https://shop.example, shop.example, 172.18.0.1, 1",
        "https://shop.example:8443, shop.example, fd00:1::1, 1",
        "https://shop.example, shop.example, 127.0.0.1, 1",
        "http://203.0.113.9, 203.0.113.9, 10.0.0.1, 1",
        "https://shop.example, shop.example, 203.0.113.7, 0",
        "https://shop.example, shop.example, 2001:db8::7, 0",
        "https://shop.example, localhost, 127.0.0.1, 0",
        "https://shop.example, gateway, 172.18.0.5, 0",
        "'', localhost, 127.0.0.1, 0",
        "http://localhost:8080, localhost, 172.18.0.1, 0",
        "https://shop.localhost, shop.localhost, 127.0.0.1, 0",
        "http://192.168.1.5:8080, 192.168.1.5, 192.168.1.6, 0"
    })
    void only_a_private_client_of_the_public_host_is_reported(
            String url, String host, String client, int warnings) {
        var log = new PrivateAddressLog(new ShopUrl(url), () -> now);

        log.record(host, InetAddress.ofLiteral(client));

        assertThat(written.list).hasSize(warnings);
    }

    @Test
    void the_warning_says_what_to_do_once_an_hour() {
        var log = new PrivateAddressLog(new ShopUrl("https://shop.example"), () -> now);

        for (int minutes = 0; minutes <= 60; minutes++) {
            log.record("shop.example", InetAddress.ofLiteral("172.18.0.1"));
            now = now.plus(Duration.ofMinutes(1));
        }

        assertThat(written.list).hasSize(2);
        assertThat(written.list.getFirst().getMessage())
                .contains("IPv6", "winemall.limits.trusted-proxies");
    }
}
