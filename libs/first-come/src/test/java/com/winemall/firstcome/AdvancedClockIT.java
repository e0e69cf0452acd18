package com.winemall.firstcome;

import static com.winemall.firstcome.TestPools.TIMEOUT;
import static com.winemall.firstcome.TestPools.arrival;
import static com.winemall.firstcome.TestPools.decide;
import static com.winemall.firstcome.TestPools.people;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.admission.StatisticsRecorder;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.PoolStatistics.PoolSecond;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.redis.WatermarkTracker;
import com.winemall.firstcome.redis.WatermarkTracker.Watermark;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// The scripts in Redis follow the clock that tests advance. The tests of the services rely on it.
@ServiceTest
class AdvancedClockIT {

    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration WINDOW = Duration.ofMinutes(10);

    @Autowired private TestClock clock;
    @Autowired private AdmissionService service;
    @Autowired private JdbcAdmissionRepository admissionRepository;
    @Autowired private PoolService pools;
    @Autowired private PoolScriptClient scripts;
    @Autowired private WatermarkTracker watermarks;
    @Autowired private StatisticsRecorder statistics;

    private final UUID pool = UUID.randomUUID();
    private final Instant opening = TestClock.now().plus(DAY);

    @Test
    void a_pool_takes_lots_opens_and_closes_as_the_clock_advances() {
        open(0);
        var early = UUID.randomUUID();
        assertThat(enter(early)).isEqualTo(new AdmissionResult.NotOpen());

        clock.advanceTo(opening.minus(WINDOW));
        assertThat(enter(early)).isInstanceOf(AdmissionResult.InLottery.class);

        clock.advanceTo(opening);
        assertThat(awaitWinners()).extracting(Admission::admittedAt).containsExactly(opening);
        assertThat(enter(UUID.randomUUID())).isInstanceOf(AdmissionResult.Admitted.class);

        clock.advance(DAY);
        assertThat(enter(UUID.randomUUID())).isEqualTo(new AdmissionResult.Closed());
        await().atMost(TIMEOUT)
                .until(() -> pools.find(pool).orElseThrow().state() == PoolState.SETTLED);
    }

    @Test
    void a_watermark_from_before_an_advance_lapses_and_does_not_delay_the_draw() {
        open(0);
        var early = UUID.randomUUID();
        clock.advanceTo(opening.minus(WINDOW));
        enter(early);
        var watermark = new Watermark(UUID.randomUUID(), clock.instant());
        watermarks.report(watermark, WatermarkTracker.LEASE);
        assertThat(watermarks.earliest()).isEqualTo(watermark.at());

        clock.advanceTo(opening);

        await().atMost(WatermarkTracker.LEASE.dividedBy(2))
                .until(() -> watermarks.earliest() == null);
        assertThat(awaitWinners()).extracting(Admission::person).containsExactly(early);
    }

    @Test
    void the_turns_of_the_entry_queue_come_as_the_clock_advances() {
        open(1);
        clock.advanceTo(opening);
        var customers = people(100);
        service.attempt(pool, customers.stream().map(TestPools::arrival).toList());
        var last = (AdmissionResult.Queued) enter(customers.getLast());
        assertThat(last.retryAfter()).isGreaterThan(Duration.ofMinutes(1));

        clock.advance(last.retryAfter().plusSeconds(2));

        assertThat(enter(customers.getLast())).isInstanceOf(AdmissionResult.Admitted.class);
    }

    @Test
    void the_counters_from_before_an_advance_move_to_the_database_and_later_ones_have_its_time() {
        open(0);
        clock.advanceTo(opening);
        enter(UUID.randomUUID());

        clock.advance(Duration.ofHours(1));
        await().atMost(TIMEOUT).until(() -> scripts.read(pool).counts() == 0);
        enter(UUID.randomUUID());

        var counted = statistics.of(pool);
        assertThat(counted.totals()).isEqualTo(Map.of("requests", 2L, "admitted", 2L));
        assertThat(counted.series())
                .extracting(PoolSecond::at)
                .map(at -> ChronoUnit.HOURS.between(opening.minusSeconds(1), at))
                .containsExactly(0L, 1L);
    }

    private void open(int rate) {
        pools.open(new PoolTerms(pool, 100, 1, false, rate, opening, opening.plus(DAY)));
        await().atMost(TIMEOUT).until(() -> scripts.read(pool).state().equals("OPEN"));
    }

    private AdmissionResult enter(UUID person) {
        return decide(service, pool, arrival(person, null, null, WINDOW));
    }

    private List<Admission> awaitWinners() {
        return await().atMost(TIMEOUT)
                .until(
                        () -> admissionRepository.admitted(pool, 0, 1),
                        winners -> !winners.isEmpty());
    }
}
