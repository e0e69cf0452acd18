package com.winemall.starter.database.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.database.pubsub.PeerHeartbeatMonitor.Beat;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PeerHeartbeatMonitorTest {

    private static final Duration LONG_SILENCE = Duration.ofSeconds(6);

    private final AtomicLong nanoTime = new AtomicLong();
    private final PeerHeartbeatMonitor monitor = new PeerHeartbeatMonitor("self", nanoTime::get);

    @Test
    void an_instance_is_alone_once_it_has_received_only_its_own_heartbeats_for_a_while() {
        assertThat(monitor.isAlone()).isFalse();

        nanoTime.addAndGet(LONG_SILENCE.toNanos());
        monitor.received(Beat.ALIVE.of("self"));

        assertThat(monitor.isAlone()).isTrue();
    }

    @Test
    void an_instance_is_not_alone_after_the_first_heartbeat_of_another() {
        nanoTime.addAndGet(LONG_SILENCE.toNanos());

        monitor.received(Beat.ALIVE.of("other"));

        assertThat(monitor.isAlone()).isFalse();
    }

    @Test
    void an_instance_that_may_have_missed_heartbeats_is_not_alone() {
        nanoTime.addAndGet(LONG_SILENCE.toNanos());

        monitor.resync();

        assertThat(monitor.isAlone()).isFalse();
    }
}
