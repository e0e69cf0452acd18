package com.winemall.firstcome;

import static com.winemall.firstcome.TestPools.TIMEOUT;
import static com.winemall.firstcome.TestPools.awaitDrawsAfterRebuild;
import static com.winemall.firstcome.TestPools.concurrently;
import static com.winemall.firstcome.TestPools.decide;
import static com.winemall.firstcome.TestPools.people;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.admission.AdmissionSettlementService;
import com.winemall.firstcome.admission.EntryWriter;
import com.winemall.firstcome.admission.StatisticsRecorder;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.AdmissionResult.Admitted;
import com.winemall.firstcome.pool.AdmissionResult.BelowMinimum;
import com.winemall.firstcome.pool.AdmissionResult.SoldOut;
import com.winemall.firstcome.pool.AdmissionResult.Waitlisted;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.LeaveResult;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.pool.Wave;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.firstcome.reconciliation.PoolReconciler;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.redis.WatermarkTracker;
import com.winemall.firstcome.redis.WatermarkTracker.Watermark;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// Pools with several items.
@ServiceTest
class ItemsIT {

    private static final boolean ALL = false;
    private static final boolean ACCEPTS_FEWER = true;

    @Autowired private AdmissionService service;
    @Autowired private AdmissionSettlementService admissions;
    @Autowired private JdbcAdmissionRepository admissionRepository;
    @Autowired private PoolService pools;
    @Autowired private PoolAuditor audits;
    @Autowired private PoolScriptClient scripts;
    @Autowired private PoolReconciler reconciler;
    @Autowired private EntryWriter writer;
    @Autowired private StatisticsRecorder statistics;
    @Autowired private TestShop.Owner owner;
    @Autowired private TransactionOperations transaction;
    @Autowired private JdbcClient jdbc;

    private final UUID pool = UUID.randomUUID();
    private final List<UUID> items = new ArrayList<>();
    private Instant opensAt = TestClock.now().minusSeconds(60);
    private List<Wave> waves = List.of();
    private @Nullable Instant arrivedAt;
    private int minimum;

    /// An open pool would be reconciled ten times a second during all later tests.
    @AfterEach
    void closePool() {
        transaction.executeWithoutResult(_ -> items.forEach(pools::close));
    }

    @Test
    void concurrent_customers_get_all_lines_under_one_number_or_nothing() {
        open(30, 20, 30);

        var results = concurrently(people(100), _ -> enter(click(ALL, 1, 2, 1)));

        assertThat(results).filteredOn(SoldOut.class::isInstance).hasSize(90);
        assertThat(admissionRepository.admitted(pool, 9, 1))
                .extracting(Admission::number)
                .containsExactly(10L, 10L, 10L);
        assertFree(20, 0, 20);
    }

    @Test
    void
            a_click_keeps_its_units_and_its_waitlists_through_a_rebuild_and_each_waitlist_is_served_alone() {
        open(5, 1, 2, 2);
        var first = (Admitted) enter(click(ALL, 0, 0, 2, 2));
        var click = click(ACCEPTS_FEWER, 2, 2, 2, 2);
        var second = (Admitted) enter(click);
        assertThat(second.lines()).extracting(Admission::quantity).containsExactly(2, 1);
        assertThat(second.positions()).isEqualTo(Map.of(2, 1L, 3, 1L));

        loseRedis();

        var again = new Admitted(second.lines(), second.positions(), true);
        assertThat(enter(click)).isEqualTo(again);
        assertThat(service.status(pool, click.person())).isEqualTo(again);
        assertThat(service.leave(pool, click.person(), 3)).isEqualTo(LeaveResult.LEFT);
        transaction.executeWithoutResult(
                _ -> admissions.release(List.of(first.admission().reference()), "timedOut"));
        assertFree(3, 0, 0, 2);
        var served = (Admitted) service.status(pool, click.person());
        assertThat(served.lines()).extracting(Admission::item).containsExactly(2);
        assertThat(served.admission().reference()).isNotEqualTo(click.reference());
        assertThat(((Admitted) enter(click)).lines()).isEqualTo(second.lines());
        assertThat(statistics.of(pool).totals()).containsEntry("timedOut", 1L);

        transaction.executeWithoutResult(_ ->
                admissions.reduce(Map.of(click.reference(), Map.of(pool, 2, items.get(1), 0))));
        assertFree(3, 1, 0, 2);
    }

    @Test
    void the_database_rejects_all_lines_if_one_item_has_shrunk_meanwhile() {
        open(2, 2);
        var click = click(ALL, 2, 2);
        var entries = scripts.enter(pool, List.of(click), null, UUID::toString, () -> "").entries();
        transaction.executeWithoutResult(_ -> assertThat(pools.shrink(items.get(1), 1)).isTrue());

        assertThat(entries).hasSize(1);
        assertThat(writer.write(entries).values()).containsExactly("SOLD_OUT", "SOLD_OUT");

        assertFree(2, 1);
        assertThat(enter(click)).isEqualTo(new SoldOut());
    }

    @Test
    void a_click_that_is_stored_twice_counts_once() {
        open(2, 2, 0);
        var click = click(ACCEPTS_FEWER, 2, 1, 1);
        var entry =
                scripts.enter(pool, List.of(click), null, UUID::toString, () -> "")
                        .entries()
                        .getFirst();

        assertThat(writer.write(List.of(entry, entry))).isEmpty();
        assertThat(writer.write(List.of(entry))).isEmpty();

        assertFree(0, 1, 0);
        assertThat(((Admitted) enter(click)).positions()).isEqualTo(Map.of(2, 1L));
    }

    @Test
    void an_item_closes_alone_and_the_last_one_closes_the_pool() {
        open(1, 3);
        var winner = (Admitted) enter(click(ALL, 1, 1));
        var waiter = click(ALL, 1, 0);
        assertThat(enter(waiter)).isEqualTo(new Waitlisted(Map.of(0, 1L), false));

        pools.close(pool);
        awaitSettled(pool);
        assertThat(owner.unserved).contains(waiter.person());
        assertThat(enter(waiter)).isEqualTo(new SoldOut());
        loseRedis();
        transaction.executeWithoutResult(
                _ -> admissions.release(List.of(winner.admission().reference()), "cancelled"));
        assertFree(0, 3);
        var later = (Admitted) enter(click(ACCEPTS_FEWER, 1, 1));
        assertThat(later.lines()).extracting(Admission::item).containsExactly(1);
        assertThat(later.positions()).isEmpty();

        pools.close(items.get(1));
        awaitSettled(items.get(1));
        open(4);
        awaitSettled(items.get(2));
        assertThat(enter(click(ALL, 0, 0, 1))).isEqualTo(new AdmissionResult.Closed());
        assertFree(0, 0, 0);
    }

    @Test
    void the_minimum_yields_to_units_that_are_paid_but_not_to_those_that_are_only_held() {
        minimum = 3;
        open(1, 3);
        assertThat(enter(click(ACCEPTS_FEWER, 1, 1))).isEqualTo(new BelowMinimum(3));
        var plain = ((Admitted) enter(click(ALL, 0, 3))).admission();

        assertThat(enter(click(ACCEPTS_FEWER, 1, 2))).isEqualTo(new BelowMinimum(3));
        TestClock.RUNNING.advance(Duration.ofSeconds(35));
        assertThat(enter(click(ALL, 1, 0))).isEqualTo(new BelowMinimum(3));
        assertThat(enter(click(ALL, 0, 3))).isInstanceOf(Waitlisted.class);
        loseRedis();
        assertThat(enter(click(ALL, 1, 0))).isEqualTo(new BelowMinimum(3));

        transaction.executeWithoutResult(_ -> admissions.sell(List.of(plain.reference()), "paid"));
        await().atMost(TIMEOUT).until(() -> enter(click(ALL, 1, 0)) instanceof Admitted);
    }

    @Test
    void the_minimum_yields_to_an_item_that_is_withdrawn_and_then_demands_all_that_is_left() {
        minimum = 3;
        open(2, 3);
        assertThat(enter(click(ALL, 0, 3))).isInstanceOf(Admitted.class);

        pools.close(items.get(1));
        awaitSettled(items.get(1));

        assertThat(enter(click(ALL, 1, 0))).isEqualTo(new BelowMinimum(2));
        assertThat(enter(click(ALL, 2, 0))).isInstanceOf(Admitted.class);
    }

    @Test
    void the_minimum_does_not_yield_to_what_the_person_has_bought() {
        minimum = 3;
        open(1, 3);
        var first = ((Admitted) enter(click(ALL, 0, 3))).admission();
        transaction.executeWithoutResult(_ -> admissions.sell(List.of(first.reference()), "paid"));
        var rare = click(ALL, 1, 0).lines();
        var second =
                new Arrival(
                        first.person(),
                        UUID.randomUUID(),
                        "again",
                        rare,
                        minimum,
                        ALL,
                        null,
                        null,
                        Duration.ofMinutes(1));

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(enter(second)).isEqualTo(new BelowMinimum(3)));
    }

    @Test
    void lots_for_several_items_survive_a_rebuild_and_get_only_the_units_of_their_wave(
            @Autowired WatermarkTracker watermarks) {
        // The opening has passed, but the draw waits for a gateway that holds earlier entries.
        opensAt = TestClock.now().minusSeconds(1);
        arrivedAt = opensAt.minusSeconds(2);
        var watermark = new Watermark(UUID.randomUUID(), arrivedAt);
        watermarks.report(watermark, TIMEOUT);
        var nextWave = opensAt.plusSeconds(3_600);
        waves =
                List.of(
                        new Wave(3, opensAt, List.of(new Wave.Holdback(nextWave, 3))),
                        new Wave(3, opensAt, List.of(new Wave.Holdback(nextWave, 4))));
        open(5, 5);
        var clicks = Stream.generate(() -> click(ACCEPTS_FEWER, 1, 1)).limit(3).toList();
        service.attempt(pool, clicks);

        loseRedis();
        watermarks.report(watermark, Duration.ZERO);
        awaitDrawsAfterRebuild(scripts, pool);
        assertFree(3, 4);
        await().atMost(TIMEOUT).until(() -> scripts.read(pool).entries() == 0);
        loseRedis();

        assertThat(Admission.byReference(admissionRepository.admitted(pool, 0, 9)))
                .extracting(List::size)
                .containsExactly(2, 1);
        assertThat(clicks.stream().map(it -> service.status(pool, it.person())))
                .contains(new Waitlisted(Map.of(0, 1L, 1, 2L), true));
        assertFree(3, 4);
    }

    private void open(int... quantities) {
        for (int quantity : quantities) {
            items.add(items.isEmpty() ? pool : UUID.randomUUID());
            pools.open(
                    new PoolTerms(
                            pool,
                            items.getLast(),
                            items.size() - 1,
                            quantity,
                            3,
                            true,
                            0,
                            opensAt,
                            null));
        }
        awaitItems();
    }

    private void loseRedis() {
        scripts.delete(pool);
        reconciler.rebuild(pool, false);
        awaitItems();
    }

    private void awaitItems() {
        await().atMost(TIMEOUT).until(() -> scripts.read(pool).items().size() == items.size());
    }

    private Arrival click(boolean acceptsFewer, int... units) {
        var lines =
                IntStream.range(0, units.length)
                        .mapToObj(i ->
                                new Arrival.Line(
                                        i, units[i], 1, waves.isEmpty() ? null : waves.get(i)))
                        .toList();
        return new Arrival(
                UUID.randomUUID(),
                UUID.randomUUID(),
                "key",
                lines,
                minimum,
                acceptsFewer,
                null,
                arrivedAt,
                Duration.ofMinutes(1));
    }

    private AdmissionResult enter(Arrival click) {
        return decide(service, pool, click);
    }

    private void awaitSettled(UUID item) {
        await().atMost(TIMEOUT)
                .until(() -> pools.find(item).orElseThrow().state() == PoolState.SETTLED);
        assertThat(
                        jdbc.sql("select count(*) from settled where pool_id = ?")
                                .param(item)
                                .query(Long.class)
                                .single())
                .isOne();
    }

    private void assertFree(long... units) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> {
                    for (int i = 0; i < units.length; i++) {
                        var audit = audits.audit(items.get(i)).orElseThrow();
                        assertThat(
                                        List.of(
                                                audit.redis().free(),
                                                audit.database().free(),
                                                audit.drift()))
                                .containsExactly(units[i], units[i], 0L);
                    }
                });
    }
}
