package com.winemall.gateway.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.client.Client;
import java.net.InetAddress;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PageLoadTrackerTest {

    @Test
    void an_address_counts_once_until_it_connects_or_times_out() {
        var loads = new PageLoadTracker();
        IntStream.of(1, 1, 2, 3).forEach(it -> loads.start(client(it)));

        loads.finish(client(2));
        loads.advance(Duration.ofSeconds(9));
        assertThat(loads.backlog()).isEqualTo(backlog(0, 2)).isPositive();

        loads.advance(Duration.ofSeconds(1));
        assertThat(loads.backlog()).isZero();
    }

    @Test
    void the_same_backlog_throttles_a_slow_gateway_but_not_a_fast_one() {
        assertThat(backlog(30, 300)).isGreaterThan(6);
        assertThat(backlog(1_000, 300)).isLessThan(1);
    }

    @Test
    void a_surge_is_throttled_before_any_page_has_loaded() {
        assertThat(backlog(0, AdmissionQueue.BURST)).isGreaterThan(5);
    }

    @Test
    void a_refresh_ends_only_the_load_of_a_page_without_a_websocket() {
        var loads = new PageLoadTracker();
        loads.start(client(1));

        loads.refreshed(client(1));
        assertThat(loads.backlog()).isPositive();

        loads.endWithRefresh(client(1));
        loads.refreshed(client(1));
        assertThat(loads.backlog()).isZero();
    }

    private static double backlog(int loadsPerSecond, int inFlight) {
        var loads = new PageLoadTracker();
        for (int tick = 0; tick < 100; tick++) {
            for (int page = 0; page < loadsPerSecond / 10; page++) {
                loads.start(client(page));
                loads.finish(client(page));
            }
            loads.advance(Duration.ofMillis(100));
        }
        IntStream.range(0, inFlight).forEach(it -> loads.start(client(it)));
        return loads.backlog();
    }

    private static Client client(int number) {
        return new Client(null, InetAddress.ofLiteral("10.0." + number / 256 + "." + number % 256));
    }
}
