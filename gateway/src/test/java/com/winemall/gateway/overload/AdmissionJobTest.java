package com.winemall.gateway.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.QuotaFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdmissionJobTest {

    private static final Duration TICK = Duration.ofMillis(100);

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final QuotaFactory quotas = new QuotaFactory(new QuotaFactory.Settings(true), meters);
    private final AdmissionQueue queue = new AdmissionQueue(quotas);
    private final ScriptedLoad load = new ScriptedLoad();
    private final PageLoadTracker pageLoads = new PageLoadTracker();
    private final AdmissionJob job = new AdmissionJob(queue, load, pageLoads, meters);

    @Test
    void a_backlog_throttles_the_rate_only_while_the_shop_is_saturated() {
        load.buyerBacklog = 3;
        runSeconds(2);
        assertThat(rate()).isEqualTo(AdmissionRate.MIN);

        load.isSaturated = false;
        runSeconds(5);

        assertThat(rate()).isEqualTo(AdmissionRate.MAX);
        assertThat(job.isRoomInUse()).isFalse();
    }

    @Test
    void event_loops_that_wait_for_a_processor_saturate_the_shop_before_any_load_is_shed() {
        var monitor = new LoadMonitor(quotas, null, meters);

        IntStream.range(0, 5).forEach(_ -> monitor.recordLag(Duration.ofMillis(20).toNanos()));

        assertThat(monitor.isSaturated()).isTrue();
        assertThat(monitor.admits(Priority.WATCHING)).isTrue();
    }

    @Test
    void the_room_stays_in_use_for_five_seconds_after_its_last_visitor_was_admitted() {
        IntStream.range(0, AdmissionQueue.BURST).forEach(_ -> queue.tryAdmit());
        var visitor = queue.join(new Ticket(1, 0, 1), client(1), false);
        assertThat(visitor).isNotDone();

        job.tick(TICK);

        assertThat(visitor).isCompletedWithValue(new Admission.Admitted());
        runSeconds(4);
        assertThat(job.isRoomInUse()).isTrue();
        runSeconds(1);
        assertThat(job.isRoomInUse()).isFalse();
    }

    @Test
    void only_refreshes_beyond_the_admission_rate_put_the_room_in_use() {
        load.refreshesPerTick = 200;
        runSeconds(1);
        assertThat(job.isRoomInUse()).isFalse();

        load.refreshesPerTick = 250;
        runSeconds(1);

        assertThat(job.isRoomInUse()).isTrue();
    }

    @Test
    void the_winners_of_a_spike_of_entries_go_first_for_some_seconds() {
        load.buyerBacklog = 30;
        job.tick(TICK);
        load.buyerBacklog = 0;

        runSeconds(3);
        assertThat(rate()).isEqualTo(AdmissionRate.MIN);

        runSeconds(6);
        assertThat(rate()).isGreaterThan(100);
    }

    @Test
    void unfinished_page_loads_throttle_a_saturated_gateway_until_they_time_out() {
        IntStream.range(0, 125).forEach(it -> pageLoads.start(client(it)));

        runSeconds(9);
        assertThat(rate()).isEqualTo(AdmissionRate.MIN);

        runSeconds(4);
        assertThat(rate()).isGreaterThan(100);
    }

    /// The shop serves its page loads in order, and its waiting room is never empty.
    @ParameterizedTest
    @ValueSource(ints = {60, 200, 1_000})
    void a_queue_keeps_the_shop_busy_with_a_short_backlog_at_any_capacity(int capacity) {
        int admitted = 0;
        int served = 0;
        double tokens = 0;

        for (int tick = 0; tick < 600; tick++) {
            load.isSaturated = admitted - served >= capacity / 10;
            for (int i = 0; i < capacity / 10 && served < admitted; i++) {
                pageLoads.finish(client(served++));
            }
            job.tick(TICK);
            for (tokens += rate() / 10; tokens >= 1; tokens--) {
                pageLoads.start(client(admitted++));
            }

            if (tick > 300) {
                assertThat((admitted - served) / (double) capacity).isBetween(0.5, 2.5);
            }
        }
        assertThat(served).isGreaterThan(57 * capacity);
    }

    private void runSeconds(int seconds) {
        LongStream.range(0, Duration.ofSeconds(seconds).dividedBy(TICK))
                .forEach(_ -> job.tick(TICK));
    }

    private double rate() {
        return meters.get("winemall.waiting.room.rate").gauge().value();
    }

    private static Client client(int number) {
        return new Client(null, InetAddress.ofLiteral("2001:db8:%x::1".formatted(number)));
    }

    private final class ScriptedLoad extends LoadMonitor {

        boolean isSaturated = true;
        double buyerBacklog;
        int refreshesPerTick;

        ScriptedLoad() {
            super(quotas, null, meters);
        }

        @Override
        boolean isSaturated() {
            return isSaturated;
        }

        @Override
        double buyerBacklog() {
            return buyerBacklog;
        }

        @Override
        int takeRefreshCount() {
            return refreshesPerTick;
        }
    }
}
