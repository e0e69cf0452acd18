package com.winemall.gateway.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.server.Client;
import com.winemall.gateway.server.QuotaFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AdmissionJobTest {

    private static final Duration TICK = Duration.ofMillis(100);

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final QuotaFactory quotas = new QuotaFactory(new QuotaFactory.Settings(true), meters);
    private final AdmissionQueue queue = new AdmissionQueue(quotas);
    private final ScriptedLoad load = new ScriptedLoad();
    private final PageLoadTracker pageLoads = new PageLoadTracker();
    private final AdmissionJob job = new AdmissionJob(queue, load, pageLoads, meters);

    @Test
    void congestion_throttles_the_rate_until_it_ends() {
        load.congestion = 2;
        runSeconds(1);
        assertThat(rate()).isEqualTo(AdmissionRate.MAX / 4);

        load.congestion = 0;
        runSeconds(20);

        assertThat(rate()).isEqualTo(AdmissionRate.MAX);
        assertThat(job.isRoomInUse()).isFalse();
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
    void a_saturated_gateway_admits_the_minimum_for_fifteen_seconds_after_buyers_had_to_wait() {
        load.buyerCongestion = 4;
        job.tick(TICK);
        load.buyerCongestion = 0;

        runSeconds(14);
        assertThat(rate()).isEqualTo(AdmissionRate.MIN);

        runSeconds(2);
        assertThat(rate()).isGreaterThan(100);
    }

    @Test
    void unfinished_page_loads_throttle_a_saturated_gateway_until_they_time_out() {
        IntStream.range(0, 125).forEach(it -> pageLoads.start(client(it)));

        runSeconds(9);
        assertThat(rate()).isEqualTo(AdmissionRate.MAX / 16);

        runSeconds(2);
        assertThat(rate()).isGreaterThan(AdmissionRate.MAX / 16);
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

        double congestion;
        double buyerCongestion;
        int refreshesPerTick;

        ScriptedLoad() {
            super(quotas, null, meters);
        }

        @Override
        synchronized double congestion() {
            return congestion;
        }

        @Override
        double buyerCongestion() {
            return buyerCongestion;
        }

        @Override
        int takeRefreshCount() {
            return refreshesPerTick;
        }

        /// Shedding counts as saturation, so the machine's CPU load affects no test.
        @Override
        public boolean admits(Priority priority) {
            return false;
        }
    }
}
