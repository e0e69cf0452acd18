package com.winemall.firstcome;

import static com.winemall.firstcome.TestPools.TIMEOUT;
import static com.winemall.firstcome.TestPools.awaitDrawsAfterRebuild;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.firstcome.admission.AccountDeletionJob;
import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.admission.AdmissionSettlementService;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionAttempt;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.Lot;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.pool.Wave;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.LotRepository;
import com.winemall.firstcome.postgres.LotteryRepository;
import com.winemall.firstcome.reconciliation.PoolReconciler;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.firstcome.redis.PoolKeys;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.redis.WatermarkTracker;
import com.winemall.firstcome.redis.WatermarkTracker.Watermark;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// The opening of each pool has just passed, but a gateway still holds the entries from before it.
/// So the tests decide when the draw begins, and need not wait for a clock.
@ServiceTest
class LotteryIT {

    private static final Duration WINDOW = Duration.ofMinutes(1);

    @Autowired private AdmissionService service;
    @Autowired private AdmissionSettlementService admissions;
    @Autowired private JdbcAdmissionRepository admissionRepository;
    @Autowired private PoolService pools;
    @Autowired private PoolScriptClient scripts;
    @Autowired private PoolReconciler reconciler;
    @Autowired private LotteryRepository lotteries;
    @Autowired private LotRepository lots;
    @Autowired private WatermarkTracker watermarks;
    @Autowired private AccountDeletionJob deletions;
    @Autowired private TestShop.Owner owner;
    @Autowired private TransactionOperations transaction;
    @Autowired private JdbcClient jdbc;

    private final UUID pool = UUID.randomUUID();
    private final UUID gateway = UUID.randomUUID();
    private final Instant opening = TestClock.now().minusSeconds(1);
    private final Instant inTime = opening.minusSeconds(2);
    private @Nullable Wave wave;

    @BeforeEach
    void holdEntries() {
        lotteries.create(pool);
        watermarks.report(new Watermark(gateway, inTime), TIMEOUT);
    }

    /// An open pool would be reconciled ten times a second during all later tests.
    @AfterEach
    void closePool() {
        transaction.executeWithoutResult(_ -> pools.close(pool));
    }

    @AfterEach
    void stopGateway() {
        watermarks.report(new Watermark(gateway, inTime), Duration.ZERO);
    }

    @Test
    void confirmed_lots_win_before_latecomers_although_redis_was_emptied() {
        open(4);
        var people = withLots(5);

        scripts.delete(pool);
        assertThat(service.status(pool, people.getFirst()))
                .isInstanceOf(AdmissionResult.InLottery.class);
        catchUp();
        awaitDrawsAfterRebuild(scripts, pool);

        assertThat(latecomer()).isEqualTo(new AdmissionResult.SoldOut());
        assertThat(winners()).isEqualTo(people.subList(0, 4));
    }

    @Test
    void a_replica_that_was_behind_neither_loses_a_lot_nor_brings_one_back(
            @Autowired StringRedisTemplate redis) {
        open(10);
        var replicated = withLots(5);
        var copy = scripts.undrawnLots(pool);
        var later = withLots(5);
        service.leave(pool, replicated.getFirst());

        redis.delete(List.of(key("lots"), key("lot-arrivals")));
        scripts.restoreLots(pool, copy);
        redis.opsForHash().put(key("pool"), "run", "of the former primary");
        catchUp();
        awaitDrawsAfterRebuild(scripts, pool);

        await().atMost(TIMEOUT).until(() -> !winners().isEmpty());
        assertThat(winners()).hasSize(9).containsAll(later).doesNotContain(replicated.getFirst());
    }

    @Test
    void a_draw_that_redis_loses_halfway_goes_on_in_the_order_of_the_lots() {
        open(PoolScriptClient.CHUNK + 5);
        var people = withLots(PoolScriptClient.CHUNK + 10);

        // The instance that has drawn the first part crashes before its commit.
        assertThat(scripts.draw(pool, null)).isNotEmpty();
        assertThat(scripts.draw(pool, null)).as("waits for that commit").isEmpty();
        scripts.delete(pool);
        catchUp();
        awaitDrawsAfterRebuild(scripts, pool);

        assertThat(latecomer()).isEqualTo(new AdmissionResult.SoldOut());
        assertThat(winners()).isEqualTo(people.subList(0, PoolScriptClient.CHUNK + 5));
    }

    @Test
    void lots_that_the_database_has_lost_are_recovered_from_redis() {
        open(2);
        var people = withLots(2);

        jdbc.sql("delete from lot where pool_id = ?").param(pool).update();
        reconciler.rebuild(pool, true);

        assertThat(lots.inOrder(pool, null)).map(Lot::person).isEqualTo(people);
    }

    @Test
    void the_draw_waits_for_the_entries_that_another_gateway_received_in_time() {
        open(15);
        var first = withLots(5);

        assertThat(attempt(UUID.randomUUID(), TestClock.now()))
                .isInstanceOfSatisfying(
                        AdmissionAttempt.Retry.class,
                        it -> assertThat(it.waitsFor()).isEqualTo(AdmissionAttempt.Wait.DRAW));
        var delayed = withLots(10);
        catchUp();

        assertThat(latecomer()).isEqualTo(new AdmissionResult.SoldOut());
        assertThat(winners()).containsAll(first).containsAll(delayed).isSortedAccordingTo(byLot());
    }

    @Test
    void the_draw_does_not_wait_for_a_gateway_that_has_stopped() {
        open(1);
        var people = withLots(1);

        stopGateway();

        awaitWinners(people);
    }

    @Test
    void a_deleted_account_loses_its_lot() {
        open(1);
        var people = withLots(2);

        transaction.executeWithoutResult(_ -> deletions.add(people.subList(0, 1)));
        await().atMost(TIMEOUT)
                .until(() ->
                        lots.lastOf(pool, people.getFirst()).orElseThrow().state()
                                == Lot.State.LEFT);
        catchUp();

        awaitWinners(people.subList(1, 2));
    }

    @Test
    void a_person_who_leaves_and_comes_back_has_one_lot() {
        open(5);
        var people = withLots(1);

        service.leave(pool, people.getFirst());
        attempt(people.getFirst(), inTime);
        attempt(people.getFirst(), inTime);
        catchUp();

        awaitWinners(people);
        assertThat(lots.inOrder(pool, null)).map(Lot::state).containsExactly(Lot.State.DRAWN);
    }

    @Test
    void a_unit_that_a_winner_does_not_take_goes_to_the_next_lot_also_without_a_waitlist() {
        open(1);
        var people = withLots(3);
        catchUp();
        awaitWinners(people.subList(0, 1));

        scripts.delete(pool);
        releaseFirst();

        assertThat(latecomer()).isEqualTo(new AdmissionResult.SoldOut());
        awaitWinners(people.subList(0, 2));
    }

    @Test
    void the_lots_of_a_wave_wait_only_for_its_units_and_until_the_next_lottery_opens() {
        var nextOpening = opening.plus(Duration.ofHours(1));
        wave = new Wave(1, opening, List.of(new Wave.Holdback(nextOpening, 4)));
        open(5);
        var people = withLots(3);
        catchUp();
        awaitWinners(people.subList(0, 1));

        scripts.delete(pool);
        releaseFirst();

        awaitWinners(people.subList(0, 2));
        assertThat(owner.unserved).doesNotContain(people.getLast());

        TestClock.RUNNING.advanceTo(nextOpening.minus(WINDOW));

        await().atMost(TIMEOUT).until(() -> owner.unserved.contains(people.getLast()));
        assertThat(winners()).isEqualTo(people.subList(0, 2));
        // An attempt can require a retry, and then stores no lot.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> {
                    attempt(people.getLast(), TestClock.now());
                    assertThat(lots.lastOf(pool, people.getLast()).orElseThrow().drawAt())
                            .isEqualTo(nextOpening);
                });
    }

    @Test
    void no_latecomer_takes_the_unit_of_a_wave_whose_losers_are_in_the_next_lottery() {
        wave = new Wave(1, opening, List.of(new Wave.Holdback(opening.plus(WINDOW), 4)));
        open(5);
        var people = withLots(2);
        catchUp();
        awaitWinners(people.subList(0, 1));

        releaseFirst();
        scripts.delete(pool);

        assertThat(latecomer()).isInstanceOf(AdmissionResult.InLottery.class);
        assertThat(service.status(pool, people.getLast()))
                .isInstanceOf(AdmissionResult.InLottery.class);
    }

    @Test
    void a_pause_does_not_keep_an_earlier_wave_from_the_next_lottery() {
        wave = new Wave(1, opening, List.of(new Wave.Holdback(opening.plus(WINDOW), 4)));
        open(5);
        catchUp();

        pools.pause(pool, "to look at it");

        assertThat(latecomer()).isInstanceOf(AdmissionResult.InLottery.class);
    }

    private void open(int units) {
        pools.open(new PoolTerms(pool, units, 1, false, 0, opening, null));
        await().atMost(TIMEOUT).until(() -> scripts.read(pool).state().equals("OPEN"));
    }

    /// Returns new people with confirmed lots, the best one first.
    private List<UUID> withLots(int count) {
        var people = TestPools.people(count);
        assertThat(service.attempt(pool, people.stream().map(it -> arrival(it, inTime)).toList()))
                .allMatch(
                        it -> it instanceof AdmissionAttempt.Decided(AdmissionResult.InLottery _));
        return people.stream().sorted(byLot()).toList();
    }

    private Comparator<UUID> byLot() {
        return Comparator.comparing(person -> lotteries.lotOf(pool, person));
    }

    private void catchUp() {
        watermarks.report(new Watermark(gateway, TestClock.now()), TIMEOUT);
    }

    private AdmissionResult latecomer() {
        var person = UUID.randomUUID();
        var last =
                await().atMost(TIMEOUT)
                        .until(
                                () -> attempt(person, TestClock.now()),
                                AdmissionAttempt.Decided.class::isInstance);
        return ((AdmissionAttempt.Decided) last).result();
    }

    private AdmissionAttempt attempt(UUID person, Instant at) {
        return service.attempt(pool, List.of(arrival(person, at))).getFirst();
    }

    private Arrival arrival(UUID person, Instant at) {
        return TestPools.arrival(person, wave, at, WINDOW);
    }

    private void releaseFirst() {
        var first = admissionRepository.admitted(pool, 0, 1).getFirst();
        transaction.executeWithoutResult(
                _ -> admissions.release(List.of(first.reference()), "timedOut"));
    }

    private void awaitWinners(List<UUID> people) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(winners()).isEqualTo(people));
    }

    private List<UUID> winners() {
        return admissionRepository.admitted(pool, 0, Integer.MAX_VALUE).stream()
                .map(Admission::person)
                .toList();
    }

    private String key(String part) {
        return PoolKeys.of(pool.toString(), part);
    }
}
