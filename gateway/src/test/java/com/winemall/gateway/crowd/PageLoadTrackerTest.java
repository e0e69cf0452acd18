package com.winemall.gateway.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.server.Client;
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
        assertThat(loads.inFlight()).isEqualTo(2);

        loads.advance(Duration.ofSeconds(1));
        assertThat(loads.inFlight()).isZero();
    }

    private static Client client(int number) {
        return new Client(null, InetAddress.ofLiteral("10.0.0." + number));
    }
}
