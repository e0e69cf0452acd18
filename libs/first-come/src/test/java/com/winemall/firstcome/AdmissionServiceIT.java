package com.winemall.firstcome;

import static com.winemall.firstcome.TestPools.TIMEOUT;
import static com.winemall.firstcome.TestPools.arrival;
import static com.winemall.firstcome.TestPools.concurrently;
import static com.winemall.firstcome.TestPools.decide;
import static com.winemall.firstcome.TestPools.people;
import static com.winemall.firstcome.TestPools.terms;
import static com.winemall.firstcome.TestPools.withWaitlist;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.SignedJWT;
import com.winemall.firstcome.admission.AccountDeletionJob;
import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.admission.AdmissionSettlementService;
import com.winemall.firstcome.admission.DirtyPoolQueue;
import com.winemall.firstcome.admission.StatisticsRecorder;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionAttempt;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.AdmissionStatus;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.firstcome.pool.LeaveResult;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.pool.Wave;
import com.winemall.firstcome.pool.Wave.Holdback;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.postgres.LotteryRepository;
import com.winemall.firstcome.receipt.AdmissionLog;
import com.winemall.firstcome.receipt.AdmissionReceiptSigner;
import com.winemall.firstcome.reconciliation.ConsistencyMonitor;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.firstcome.reconciliation.PoolReconciler;
import com.winemall.firstcome.reconciliation.PoolReconciliationJob;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.redis.RedisPool;
import com.winemall.firstcome.redis.WatermarkTracker;
import com.winemall.firstcome.redis.WatermarkTracker.Watermark;
import com.winemall.firstcome.rows.CountPerSecond;
import com.winemall.firstcome.rows.PoolRow;
import com.winemall.starter.jobs.HousekeepingJob;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestClock;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.json.JsonMapper;

@ServiceTest
class AdmissionServiceIT {

    @Autowired private HousekeepingJob housekeeping;
    @Autowired private JdbcAdmissionRepository admissionRepository;
    @Autowired private WatermarkTracker watermarks;
    private final AdmissionService service;
    private final PoolService pools;
    private final AdmissionSettlementService admissions;
    private final PoolAuditor audits;
    private final StatisticsRecorder statistics;
    private final AdmissionReceiptSigner receipts;
    private final AdmissionLog log;
    private final TestShop.Owner owner;
    private final StringRedisTemplate redis;
    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    private final MeterRegistry meters;
    private final JdbcPoolRepository poolRepository;
    private final PoolScriptClient scripts;
    private final FirstComeLimits limits;
    private final AccountDeletionJob deletions;
    private final UUID gateway = UUID.randomUUID();
    private final List<UUID> opened = new ArrayList<>();

    AdmissionServiceIT(
            AdmissionService service,
            PoolService pools,
            AdmissionSettlementService admissions,
            PoolAuditor audits,
            StatisticsRecorder statistics,
            AdmissionReceiptSigner receipts,
            AdmissionLog log,
            TestShop.Owner owner,
            StringRedisTemplate redis,
            JdbcClient jdbc,
            TransactionOperations transaction,
            MeterRegistry meters,
            JdbcPoolRepository poolRepository,
            PoolScriptClient scripts,
            FirstComeLimits limits,
            AccountDeletionJob deletions) {
        this.service = service;
        this.pools = pools;
        this.admissions = admissions;
        this.audits = audits;
        this.statistics = statistics;
        this.receipts = receipts;
        this.log = log;
        this.owner = owner;
        this.redis = redis;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.meters = meters;
        this.poolRepository = poolRepository;
        this.scripts = scripts;
        this.limits = limits;
        this.deletions = deletions;
    }

    /// An open pool would be reconciled ten times a second during all later tests.
    @AfterEach
    void closePools() {
        allowDraws();
        opened.forEach(pool -> transaction.executeWithoutResult(_ -> pools.close(pool)));
    }

    @Test
    void customers_who_click_twice_get_all_units_once_and_numbers_without_gaps() {
        var pool = open(terms(100));
        var clicks = new ArrayList<>(people(2_000));
        clicks.addAll(List.copyOf(clicks));
        Collections.shuffle(clicks);

        var results = concurrently(clicks, person -> enterUntilDecided(pool, person));

        var admitted = admissions(results);
        assertThat(admitted).hasSize(100);
        assertThat(admitted.stream().map(Admission::number))
                .containsExactlyInAnyOrderElementsOf(numbers(100));
        assertThat(admitted.stream().map(Admission::person)).doesNotHaveDuplicates();
        assertThat(results.stream().filter(AdmissionResult.AlreadyIn.class::isInstance))
                .hasSize(100);
        assertThat(results.stream().filter(AdmissionResult.SoldOut.class::isInstance))
                .hasSize(3_800);
        assertThat(wares(pool)).isEqualTo(100);
        assertInOrderOfArrival(pool);
        assertNoDrift(pool);
    }

    @Test
    void a_rejection_needs_no_database_work() {
        var pool = open(terms(1));
        decide(service, pool, arrival(UUID.randomUUID()));
        long before = writingTransactions();

        var results = concurrently(people(500), person -> decide(service, pool, arrival(person)));

        assertThat(results).containsOnly(new AdmissionResult.SoldOut());
        assertThat(rowsOf(pool)).isEqualTo(1);
        assertThat(writingTransactions() - before).as("only for counters").isLessThan(100);
    }

    @Test
    void people_who_come_too_late_get_their_positions_on_the_waitlist() {
        var pool = open(withWaitlist(10));

        var results = concurrently(people(300), person -> enterUntilDecided(pool, person));

        var positions = new HashSet<Long>();
        for (var result : results) {
            if (result instanceof AdmissionResult.Waitlisted waiting) {
                positions.add(waiting.position());
            }
        }
        assertThat(positions).hasSize(290).allMatch(position -> position >= 1 && position <= 290);
        assertThat(pools.find(pool).orElseThrow().waiting()).isEqualTo(290);
        assertNoDrift(pool);
    }

    @Test
    void released_units_go_to_the_waitlist_in_order_and_not_to_new_arrivals() {
        var pool = open(withWaitlist(3));
        var firsts = admissions(enter(pool, people(3)));
        var waiting = people(5);
        enter(pool, waiting);

        release(firsts.get(1));
        release(firsts.get(2));
        awaitWares(pool, 5);
        var newcomer = decide(service, pool, arrival(UUID.randomUUID()));

        assertThat(newcomer).isInstanceOf(AdmissionResult.Waitlisted.class);
        assertThat(service.status(pool, waiting.get(0)))
                .isInstanceOf(AdmissionResult.Admitted.class);
        assertThat(service.status(pool, waiting.get(1)))
                .isInstanceOf(AdmissionResult.Admitted.class);
        assertThat(service.status(pool, waiting.get(2))).isEqualTo(waitlistedAt(1, true));
        var served = (AdmissionResult.Admitted) service.status(pool, waiting.getFirst());
        assertThat(served.admission().number()).isEqualTo(4);
        assertThat(served.admission().fromWaitlist()).isTrue();
        assertNoDrift(pool);
    }

    @Test
    void without_a_waitlist_a_released_unit_is_for_sale_again_also_to_the_same_person() {
        var pool = open(terms(1));
        var person = UUID.randomUUID();
        var first = admissions(enter(pool, List.of(person))).getFirst();
        assertThat(decide(service, pool, arrival(UUID.randomUUID())))
                .isInstanceOf(AdmissionResult.SoldOut.class);

        release(first);
        release(first);
        await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().free() == 1);

        assertThat(decide(service, pool, arrival(person)))
                .isInstanceOfSatisfying(
                        AdmissionResult.Admitted.class,
                        admitted -> assertThat(admitted.admission().number()).isEqualTo(2));
        assertNoDrift(pool);
    }

    @Test
    void a_person_who_has_just_paid_is_admitted_again_before_redis_knows_of_the_payment() {
        var terms = terms(10);
        var pool = open(new PoolTerms(terms.poolId(), 10, 10, false, 0, terms.opensAt(), null));
        var person = UUID.randomUUID();

        for (long number = 1; number <= 10; number++) {
            var result = decide(service, pool, arrival(person, null, 1));

            assertThat(result).isInstanceOf(AdmissionResult.Admitted.class);
            var admission = ((AdmissionResult.Admitted) result).admission();
            assertThat(admission.number()).isEqualTo(number);
            sell(admission);
        }

        awaitSold(pool, 10);
        assertNoDrift(pool);
    }

    @Test
    void sold_units_count_for_the_limit_per_person_and_released_ones_do_not() {
        var terms = terms(10);
        var pool =
                open(
                        new PoolTerms(
                                terms.poolId(),
                                10,
                                3,
                                false,
                                0,
                                terms.opensAt(),
                                terms.closesAt()));
        var person = UUID.randomUUID();

        var first = (AdmissionResult.Admitted) decide(service, pool, arrival(person, null, 2));
        sell(first.admission());
        awaitSold(pool, 2);
        assertThat(decide(service, pool, arrival(person, null, 2)))
                .isEqualTo(new AdmissionResult.AlreadyIn(first.admission()));
        var second = (AdmissionResult.Admitted) decide(service, pool, arrival(person, null, 1));
        release(second.admission());
        await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().free() == 8);
        var third = (AdmissionResult.Admitted) decide(service, pool, arrival(person, null, 1));
        release(first.admission());
        await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().free() == 9);

        assertThat(decide(service, pool, arrival(person, null, 4)))
                .isEqualTo(new AdmissionResult.AlreadyIn(third.admission()));
        assertThat(decide(service, pool, arrival(UUID.randomUUID(), null, 4)))
                .isEqualTo(new AdmissionResult.TooMany(3));
        assertNoDrift(pool);
    }

    @Test
    void a_retried_request_gets_the_stored_result() {
        var pool = open(terms(1));
        var person = UUID.randomUUID();

        var first = (AdmissionResult.Admitted) decide(service, pool, arrival(person, "click", 1));
        var again = (AdmissionResult.Admitted) decide(service, pool, arrival(person, "click", 1));
        var other = decide(service, pool, arrival(person, "another", 1));

        assertThat(again).isEqualTo(new AdmissionResult.Admitted(first.admission(), true));
        assertThat(other).isEqualTo(new AdmissionResult.AlreadyIn(first.admission()));

        release(first.admission());
        await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().free() == 1);
        assertThat(decide(service, pool, arrival(person, "click", 1))).isEqualTo(again);
        assertThat(decide(service, pool, arrival(person, "afresh", 1)))
                .isInstanceOf(AdmissionResult.Admitted.class);
        assertThat(decide(service, pool, arrival(person, "click", 1))).isEqualTo(again);
    }

    @Test
    void a_request_key_cannot_be_reused_for_another_quantity() {
        var pool = open(withWaitlist(1));
        var served = UUID.randomUUID();
        var waiting = UUID.randomUUID();

        decide(service, pool, arrival(served, "click", 1));
        decide(service, pool, arrival(waiting, "click", 1));

        assertThat(decide(service, pool, arrival(served, "click", 2)))
                .isEqualTo(new AdmissionResult.KeyReused());
        assertThat(decide(service, pool, arrival(waiting, "click", 2)))
                .isEqualTo(new AdmissionResult.KeyReused());
        assertThat(decide(service, pool, arrival(waiting, "click", 1)))
                .isEqualTo(waitlistedAt(1, true));
        assertThat(decide(service, pool, arrival(waiting, "other", 2)))
                .isEqualTo(waitlistedAt(1, true));
    }

    @Test
    void a_unit_rejected_by_the_owner_goes_to_the_next_person() {
        var pool = open(withWaitlist(1));
        var rejectedPerson = UUID.randomUUID();
        owner.rejectedPeople.add(rejectedPerson);

        for (int time = 0; time < 2; time++) {
            assertThat(decide(service, pool, arrival(rejectedPerson, "click", 1)))
                    .isEqualTo(new AdmissionResult.Rejected("UNWELCOME"));
            await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().free() == 1);
        }

        assertThat(decide(service, pool, arrival(UUID.randomUUID())))
                .isInstanceOf(AdmissionResult.Admitted.class);
        assertNoDrift(pool);
    }

    @Test
    void an_admission_that_the_owner_rejected_is_not_confirmed_to_a_double_click() {
        var pool = open(terms(5));
        var click = arrival(UUID.randomUUID(), "click", 1);
        owner.rejectedPeople.add(click.person());

        assertThat(service.attempt(pool, List.of(click, click)))
                .noneMatch(
                        it -> it instanceof AdmissionAttempt.Decided(AdmissionResult.Admitted _));

        await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().free() == 5);
        assertNoDrift(pool);
    }

    @Test
    void a_batch_of_several_scripts_joins_the_waitlist_in_its_order() {
        var pool = open(TestPools.withWaitlist(1));
        await().atMost(TIMEOUT).until(() -> scripts.read(pool).state(), "OPEN"::equals);
        var clicks =
                TestPools.people(2 * PoolScriptClient.CHUNK + 1).stream()
                        .map(TestPools::arrival)
                        .toList();

        var attempts = service.attempt(pool, clicks);

        for (int position = 1; position < clicks.size(); position++) {
            assertThat(attempts.get(position))
                    .isEqualTo(
                            new AdmissionAttempt.Decided(
                                    new AdmissionResult.Waitlisted(
                                            Map.of(0, (long) position), false)));
        }
        assertThat(scripts.read(pool).entries()).isZero();
        assertNoDrift(pool);
    }

    /// The instance that decides the batch never stores it, as if it had crashed.
    @Test
    void a_range_of_waitlist_positions_survives_its_instance_and_a_rebuild() {
        var pool = open(TestPools.withWaitlist(1));
        await().atMost(TIMEOUT).until(() -> scripts.read(pool).state(), "OPEN"::equals);
        var people = TestPools.people(8);
        var clicks =
                IntStream.range(0, people.size())
                        .mapToObj(i -> TestPools.arrival(people.get(i), i == 5 ? "a\nb" : "a", 1))
                        .toList();

        var entered = scripts.enter(pool, clicks, null, UUID::toString, () -> "seed");
        assertNoDrift(pool);
        deleteFromRedis(pool);

        assertThat(entered.entries())
                .extracting(it -> it.changes().size())
                .containsExactly(1, 1, 3, 1, 2);
        await().atMost(TIMEOUT).until(() -> scripts.read(pool).state(), "OPEN"::equals);
        for (int position = 1; position < people.size(); position++) {
            assertThat(service.status(pool, people.get(position)))
                    .isEqualTo(new AdmissionResult.Waitlisted(Map.of(0, (long) position), true));
        }
    }

    @Test
    void a_range_of_waitlist_positions_ends_when_its_pool_closes(
            @Autowired PoolReconciliationJob reconciliation) {
        var end = TestClock.now().minusSeconds(5).truncatedTo(ChronoUnit.MICROS);
        var terms = new PoolTerms(UUID.randomUUID(), 1, 1, true, 0, end.minusSeconds(60), end);
        var clicks =
                IntStream.rangeClosed(-4, 1)
                        .mapToObj(it ->
                                TestPools.arrival(
                                        UUID.randomUUID(),
                                        null,
                                        end.plusMillis(it),
                                        Lottery.WINDOW_MIN))
                        .toList();
        // The job would close the pool before the entries are decided.
        reconciliation.stop();
        try {
            var entered = scripts.enter(open(terms), clicks, null, UUID::toString, () -> "seed");

            assertThat(entered.replies())
                    .extracting(it -> it.text(0))
                    .containsExactly("ADMITTED", "JOINED", "JOINED", "JOINED", "CLOSED", "CLOSED");
        } finally {
            reconciliation.start();
        }
    }

    /// Random batches, in which people click more than once, are decided while no commit can end.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void rejections_wait_for_no_commit_and_the_winners_keep_their_order(int seed) {
        var random = new Random(seed);
        int units = 1 + random.nextInt(10);
        var pool = open(terms(units));
        await().atMost(TIMEOUT).until(() -> scripts.read(pool).state(), "OPEN"::equals);
        var people = TestPools.people(40);
        var clicks = random.ints(80, 0, people.size()).mapToObj(people::get).toList();
        var winners = clicks.stream().distinct().limit(units).toList();
        List<CompletableFuture<AdmissionAttempt>> attempts = new ArrayList<>();

        transaction.executeWithoutResult(_ -> {
            poolRepository.lock(List.of(pool));
            clicks.stream()
                    .map(person -> arrival(person, "click", 1))
                    .gather(Gatherers.windowFixed(2 + random.nextInt(15)))
                    .forEach(batch -> attempts.addAll(service.attemptAsync(pool, batch)));
            for (int i = 0; i < clicks.size(); i++) {
                if (winners.contains(clicks.get(i))) {
                    assertThat(attempts.get(i).getNow(null) instanceof AdmissionAttempt.Decided)
                            .as("a winner gets a result before the commit")
                            .isFalse();
                } else {
                    assertThat(attempts.get(i))
                            .isCompletedWithValue(
                                    new AdmissionAttempt.Decided(new AdmissionResult.SoldOut()));
                }
            }
        });

        for (var winner : winners) {
            var first = (AdmissionAttempt.Decided) attempts.get(clicks.indexOf(winner)).join();
            var admission = ((AdmissionResult.Admitted) first.result()).admission();
            assertThat(admission.number()).isEqualTo(winners.indexOf(winner) + 1);
            assertThat(decide(service, pool, arrival(winner, "click", 1)))
                    .isEqualTo(new AdmissionResult.Admitted(admission, true));
        }
        assertNoDrift(pool);
    }

    @Test
    void a_person_who_came_just_before_the_opening_is_notified_of_the_owners_rejection() {
        var opening = TestClock.now().plusSeconds(60);
        var pool = open(new PoolTerms(UUID.randomUUID(), 5, 1, true, 0, opening, null));
        var click = arrival(UUID.randomUUID(), "click", 1);
        owner.rejectedPeople.add(click.person());
        TestClock.RUNNING.advanceTo(opening.minusMillis(950));
        service.attempt(pool, List.of(click));

        TestClock.RUNNING.advanceTo(opening);

        assertThat(decide(service, pool, click.withReference(UUID.randomUUID())))
                .isEqualTo(new AdmissionResult.Rejected("UNWELCOME"));

        await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().free() == 5);
        assertNoDrift(pool);
    }

    @Test
    void people_who_leave_the_waitlist_are_skipped() {
        var pool = open(withWaitlist(1));
        var first = admissions(enter(pool, people(1))).getFirst();
        var waiting = people(3);
        enter(pool, waiting);

        assertThat(service.leave(pool, waiting.get(0))).isEqualTo(LeaveResult.LEFT);
        assertThat(service.leave(pool, waiting.get(0))).isEqualTo(LeaveResult.NOT_WAITING);
        assertThat(service.leave(pool, UUID.randomUUID())).isEqualTo(LeaveResult.NOT_WAITING);
        assertThat(service.leave(pool, first.person())).isEqualTo(LeaveResult.NOT_WAITING);
        assertThat(service.leave(UUID.randomUUID(), first.person()))
                .isEqualTo(LeaveResult.NOT_WAITING);
        release(first);
        awaitWares(pool, 2);

        assertThat(service.status(pool, waiting.get(0)))
                .isEqualTo(new AdmissionStatus.NotEntered());
        assertThat(owner.unserved).doesNotContain(waiting.get(0));
        assertThat(service.status(pool, waiting.get(1)))
                .isInstanceOf(AdmissionResult.Admitted.class);
        assertNoDrift(pool);
    }

    @Test
    void deleted_customers_leave_all_waitlists_once_and_keep_what_they_have() {
        var pool = open(withWaitlist(1));
        var other = open(withWaitlist(1));
        var gone = UUID.randomUUID();
        var next = UUID.randomUUID();
        enter(pool, people(1));
        enter(pool, List.of(gone, next));
        enter(other, List.of(gone, next));

        for (int time = 0; time < 2; time++) {
            transaction.executeWithoutResult(_ -> deletions.add(List.of(gone)));
            await().atMost(TIMEOUT).until(() -> isDone(gone));
        }

        assertThat(service.status(pool, gone)).isEqualTo(new AdmissionStatus.NotEntered());
        assertThat(service.status(pool, next)).isEqualTo(waitlistedAt(1, true));
        assertThat(service.status(other, gone)).isInstanceOf(AdmissionResult.Admitted.class);
        assertThat(count("left", pool)).isEqualTo(1);
        assertNoDrift(pool);
        assertNoDrift(other);
    }

    @Test
    void an_account_deletion_that_failed_is_retried_when_it_is_due() {
        var pool = open(withWaitlist(1));
        var gone = UUID.randomUUID();
        enter(pool, people(1));
        enter(pool, List.of(gone));
        jdbc.sql("insert into account_deletion values (:person, :due)")
                .param("person", gone)
                .param("due", utc(TestClock.now().plusSeconds(30)))
                .update();

        TestClock.RUNNING.advance(Duration.ofSeconds(30));

        await().atMost(TIMEOUT).until(() -> isDone(gone));
        assertThat(service.status(pool, gone)).isEqualTo(new AdmissionStatus.NotEntered());
    }

    @Test
    void a_rebuild_keeps_the_part_that_was_released_and_whether_fewer_are_accepted() {
        var pool = open(new PoolTerms(UUID.randomUUID(), 3, 3, true, 0, Instant.EPOCH, null));
        var winner =
                admissions(List.of(decide(service, pool, arrival(UUID.randomUUID(), null, 3))))
                        .getFirst();
        sell(winner);
        var waiting = people(2);
        for (var person : waiting) {
            decide(
                    service,
                    pool,
                    new Arrival(
                            person,
                            UUID.randomUUID(),
                            null,
                            3,
                            true,
                            null,
                            null,
                            null,
                            Lottery.WINDOW_MIN));
        }

        transaction.executeWithoutResult(
                _ -> admissions.reduce(Map.of(winner.reference(), Map.of(pool, 2))));
        awaitWares(pool, 2);
        assertNoDrift(pool);
        deleteFromRedis(pool);
        assertNoDrift(pool);
        transaction.executeWithoutResult(
                _ -> admissions.reduce(Map.of(winner.reference(), Map.of(pool, 2))));
        release(winner);

        awaitWares(pool, 3);
        assertThat(admissionRepository.admitted(pool, 0, 9))
                .extracting(Admission::quantity)
                .containsExactly(3, 1, 2);
        assertNoDrift(pool);
    }

    private boolean isDone(UUID departed) {
        return jdbc.sql("select not exists (select from account_deletion where person = :person)")
                .param("person", departed)
                .query(Boolean.class)
                .single();
    }

    @Test
    void a_person_who_leaves_while_units_come_back_is_either_out_or_admitted() {
        var pool = open(withWaitlist(20));
        var firsts = admissions(enter(pool, people(20)));
        var waiting = people(40);
        enterInBatches(pool, waiting);
        List<UUID> leavingOrReleasing = new ArrayList<>(waiting);
        firsts.forEach(first -> leavingOrReleasing.add(first.person()));
        Collections.shuffle(leavingOrReleasing, new Random(1));
        var byPerson = firsts.stream().collect(Collectors.toMap(Admission::person, it -> it));

        var results =
                concurrently(
                        leavingOrReleasing,
                        person -> {
                            var first = byPerson.get(person);
                            if (first == null) {
                                return Map.entry(person, service.leave(pool, person));
                            }
                            release(first);
                            return Map.entry(person, LeaveResult.NOT_WAITING);
                        });

        assertNoDrift(pool);
        int left = 0;
        for (var result : results) {
            if (waiting.contains(result.getKey())) {
                boolean isOut = result.getValue() == LeaveResult.LEFT;
                left += isOut ? 1 : 0;
                assertThat(service.status(pool, result.getKey()))
                        .isInstanceOf(
                                isOut
                                        ? AdmissionStatus.NotEntered.class
                                        : AdmissionResult.Admitted.class);
            }
        }
        assertThat(count("left", pool)).isEqualTo(left);
        assertThat(wares(pool)).isEqualTo(20 + waiting.size() - left);
    }

    @Test
    void a_person_cannot_leave_a_waitlist_that_redis_has_lost_until_it_is_rebuilt() {
        var pool = open(withWaitlist(1));
        enter(pool, people(1));
        var waiting = people(2);
        enter(pool, waiting);
        deleteFromRedis(pool);

        assertThat(service.leave(pool, waiting.getFirst())).isEqualTo(LeaveResult.LEFT);

        assertThat(service.status(pool, waiting.getLast())).isEqualTo(waitlistedAt(1, true));
        assertThat(count("left", pool)).isEqualTo(1);
        assertNoDrift(pool);
    }

    @Test
    void a_person_who_wants_more_than_there_can_be_leaves_the_waitlist() {
        var terms = terms(3);
        var pool = open(new PoolTerms(terms.poolId(), 3, 2, true, 0, terms.opensAt(), null));
        var firsts = admissions(enter(pool, people(2)));
        var greedy = UUID.randomUUID();
        var modest = UUID.randomUUID();
        assertThat(decide(service, pool, arrival(greedy, null, 2)))
                .isEqualTo(waitlistedAt(1, false));
        assertThat(decide(service, pool, arrival(modest))).isEqualTo(waitlistedAt(2, false));

        sell(firsts.get(0));
        awaitSold(pool, 1);
        assertThat(service.status(pool, greedy))
                .as("one unit may still be released")
                .isEqualTo(waitlistedAt(1, true));
        sell(firsts.get(1));

        awaitWares(pool, 3);
        assertThat(service.status(pool, modest)).isInstanceOf(AdmissionResult.Admitted.class);
        assertThat(service.status(pool, greedy)).isEqualTo(new AdmissionStatus.NotEntered());
        assertThat(count("left", pool)).isEqualTo(1);
        assertThat(owner.unserved).contains(greedy);
        assertNoDrift(pool);
    }

    @Test
    void a_request_for_more_than_there_can_be_is_sold_out_at_once() {
        var terms = terms(2);
        var pool = open(new PoolTerms(terms.poolId(), 2, 3, true, 0, terms.opensAt(), null));

        assertThat(decide(service, pool, arrival(UUID.randomUUID(), null, 3)))
                .isEqualTo(new AdmissionResult.SoldOut());
        assertThat(decide(service, pool, arrival(UUID.randomUUID(), null, 2)))
                .isInstanceOf(AdmissionResult.Admitted.class);
    }

    @Test
    void in_waves_each_person_has_an_opening_a_limit_and_what_is_not_kept_for_later() {
        var terms = terms(10);
        var pool = open(new PoolTerms(terms.poolId(), 10, 3, true, 0, terms.opensAt(), null));
        var now = terms.opensAt().plusSeconds(60);
        var kept =
                List.of(
                        new Holdback(now.minusSeconds(30), 9),
                        new Holdback(now.plusSeconds(600), 6));
        var first = new Wave(3, terms.opensAt(), kept);
        var second = new Wave(1, now.plusSeconds(600), kept);

        assertThat(enter(pool, 1, second)).isInstanceOf(AdmissionResult.NotOpen.class);
        assertThat(enter(pool, 4, first)).isInstanceOf(AdmissionResult.TooMany.class);
        assertThat(enter(pool, 3, first)).isInstanceOf(AdmissionResult.Admitted.class);
        assertThat(enter(pool, 2, first)).isInstanceOf(AdmissionResult.SoldOut.class);
        var last = (AdmissionResult.Admitted) enter(pool, 1, first);
        assertThat(enter(pool, 1, first)).isInstanceOf(AdmissionResult.SoldOut.class);
        release(last.admission());
        await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().free() == 7);
        assertThat(enter(pool, 1, first)).isInstanceOf(AdmissionResult.Admitted.class);

        // Once the last wave is open, nothing is kept, and the others wait on the waitlist.
        var later = new Wave(3, terms.opensAt(), List.of());
        assertThat(enter(pool, 3, later)).isInstanceOf(AdmissionResult.Admitted.class);
        assertThat(enter(pool, 3, later)).isInstanceOf(AdmissionResult.Admitted.class);
        assertThat(enter(pool, 1, later)).isInstanceOf(AdmissionResult.Waitlisted.class);
        assertInOrderOfArrival(pool);
        assertNoDrift(pool);
    }

    private AdmissionResult enter(UUID pool, int quantity, Wave wave) {
        return decide(service, pool, arrival(UUID.randomUUID(), null, quantity, null, wave));
    }

    @Test
    void after_a_release_the_status_is_what_was_sold_before() {
        var terms = terms(5);
        var pool = open(new PoolTerms(terms.poolId(), 5, 2, false, 0, terms.opensAt(), null));
        var person = UUID.randomUUID();
        var bought = (AdmissionResult.Admitted) decide(service, pool, arrival(person));
        sell(bought.admission());
        awaitSold(pool, 1);
        var lost = (AdmissionResult.Admitted) decide(service, pool, arrival(person));

        release(lost.admission());
        await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().free() == 4);

        assertThat(service.status(pool, person))
                .isEqualTo(new AdmissionResult.Admitted(bought.admission(), true));
    }

    @Test
    void when_the_waitlist_moves_the_owner_gets_the_new_positions() {
        var pool = open(withWaitlist(1));
        var first = admissions(enter(pool, people(1))).getFirst();
        var waiting = people(4);
        enter(pool, waiting);
        assertThat(owner.heads).doesNotContainKey(pool);

        release(first);
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(owner.heads.get(pool)).isEqualTo(waiting.subList(1, 4)));
        service.leave(pool, waiting.get(2));
        // Positions are published once a second.
        TestClock.RUNNING.advance(Duration.ofSeconds(1));

        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(owner.heads.get(pool))
                                .containsExactly(waiting.get(1), waiting.get(3)));
    }

    @Test
    void a_pool_that_shrinks_during_a_spike_confirms_no_more_than_it_has_left() {
        var pool = open(terms(40));
        enter(pool, people(4));
        assertThat(transaction.<Boolean>execute(_ -> pools.shrink(pool, 37))).isFalse();

        // Redis is not updated before the customers arrive.
        jdbc.sql("update pool_item set quantity = 10 where pool_id = ?").param(pool).update();
        var results =
                TestPools.concurrently(
                        people(40), person -> decide(service, pool, arrival(person)));

        assertThat(results).filteredOn(AdmissionResult.Admitted.class::isInstance).hasSize(6);
        awaitWares(pool, 10);
        await().atMost(TIMEOUT).untilAsserted(() -> assertNoDrift(pool));
    }

    @Test
    void added_units_go_to_the_waitlist_first() {
        var pool = open(withWaitlist(1));
        var notified = people(700);
        enterInBatches(pool, notified);

        pools.grow(pool, 650);
        awaitWares(pool, 651);

        for (int i = 0; i < 651; i++) {
            assertThat(service.status(pool, notified.get(i)))
                    .isInstanceOf(AdmissionResult.Admitted.class);
        }
        assertThat(service.status(pool, notified.get(651))).isEqualTo(waitlistedAt(1, true));
        assertNoDrift(pool);
    }

    @Test
    void arrivals_of_a_batch_are_decided_in_their_order_and_a_double_click_gets_one_admission() {
        var pool = open(terms(2));
        var people = TestPools.people(3);
        var twice = arrival(people.getFirst(), "click", 1);

        var attempts =
                service.attempt(
                        pool,
                        List.of(twice, twice, arrival(people.get(1)), arrival(people.get(2))));

        var results =
                attempts.stream().map(it -> ((AdmissionAttempt.Decided) it).result()).toList();
        assertThat(results.subList(0, 3))
                .extracting(
                        it -> ((AdmissionResult.Admitted) it).admission().number(),
                        it -> ((AdmissionResult.Admitted) it).replayed())
                .containsExactly(tuple(1L, false), tuple(1L, true), tuple(2L, false));
        assertThat(results.getLast()).isNotInstanceOf(AdmissionResult.Admitted.class);
        awaitWares(pool, 2);
        assertNoDrift(pool);
    }

    @Test
    void people_who_come_just_before_the_opening_count_at_it_once_and_in_the_order_of_their_lots(
            @Autowired LotteryRepository lotteries) {
        var opening = TestClock.now().minusSeconds(1);
        var justBefore = opening.minusMillis(950);
        holdDraws(justBefore);
        var id = UUID.randomUUID();
        var lottery = lotteries.create(id);
        var pool = open(new PoolTerms(id, 5, 1, true, 0, opening, null));
        var early = TestPools.people(PoolScriptClient.CHUNK + 20);
        var arrivals = early.stream().map(it -> arrivedAt(it, justBefore)).toList();

        assertThat(service.attempt(pool, arrivals))
                .hasOnlyElementsOfType(AdmissionAttempt.Retry.class);
        service.attempt(pool, arrivals.subList(0, 3));
        allowDraws();

        assertThat(decide(service, pool, arrival(UUID.randomUUID())))
                .as("after the opening, but before the others retry")
                .isEqualTo(waitlistedAt(early.size() - 5 + 1, false));
        var inOrder =
                early.stream()
                        .sorted(
                                Comparator.comparing(
                                        it -> lottery.lotOf(Lottery.pseudonym(pool, it))))
                        .toList();
        for (int i = 0; i < 5; i++) {
            var confirmed =
                    (AdmissionResult.Admitted) decide(service, pool, arrival(inOrder.get(i)));
            assertThat(confirmed.replayed()).isFalse();
            assertThat(confirmed.admission().number()).isEqualTo(i + 1);
            assertThat(confirmed.admission().arrivedAt()).isEqualTo(opening);
            assertThat(confirmed.admission().fromWaitlist()).isFalse();
        }
        assertThat(decide(service, pool, arrival(inOrder.get(5))))
                .isEqualTo(waitlistedAt(1, false));
        assertThat(decide(service, pool, arrival(inOrder.getFirst())))
                .isInstanceOf(AdmissionResult.AlreadyIn.class);
        awaitWares(pool, 5);
        assertNoDrift(pool);
    }

    @Test
    void times_of_arrival_never_go_back_although_gateways_differ() {
        var pool = open(terms(2));
        var now = TestClock.now();

        var attempts =
                service.attempt(
                        pool,
                        List.of(
                                arrivedAt(UUID.randomUUID(), now),
                                arrivedAt(UUID.randomUUID(), now.minusSeconds(2))));

        assertThat(attempts)
                .map(it ->
                        ((AdmissionResult.Admitted) ((AdmissionAttempt.Decided) it).result())
                                .admission()
                                .arrivedAt())
                .containsExactly(now, now.plus(1, ChronoUnit.MICROS));
    }

    @Test
    void a_wide_lottery_keeps_its_lots_during_a_pause_and_is_drawn_without_a_request() {
        var opening = TestClock.now().minusSeconds(1);
        var inTime = opening.minusSeconds(2);
        holdDraws(inTime);
        var pool = open(new PoolTerms(UUID.randomUUID(), 5, 1, false, 0, opening, null));
        var people = people(3);
        for (var person : people) {
            var arrival = arrival(person, null, inTime, Duration.ofMinutes(1));
            assertThat(decide(service, pool, arrival))
                    .isInstanceOfSatisfying(
                            AdmissionResult.InLottery.class,
                            it -> assertThat(it.lot().drawAt()).isEqualTo(opening));
        }
        assertThat(service.leave(pool, people.getLast())).isEqualTo(LeaveResult.LEFT);
        pools.pause(pool, "to look at it");
        allowDraws();
        assertThat(decide(service, pool, arrival(people.getFirst())))
                .isEqualTo(new AdmissionResult.Paused());
        assertThat(service.status(pool, people.getFirst()))
                .isInstanceOfSatisfying(
                        AdmissionResult.InLottery.class,
                        it -> assertThat(it.lot().drawAt()).isEqualTo(opening));

        pools.resume(pool);

        awaitWares(pool, 2);
        assertThat(service.status(pool, people.getLast()))
                .isEqualTo(new AdmissionStatus.NotEntered());
        assertNoDrift(pool);
    }

    private static Arrival arrivedAt(UUID person, Instant at) {
        return arrival(person, null, at, Lottery.WINDOW_MIN);
    }

    @Test
    void a_pool_admits_only_while_it_is_open() {
        var soon = TestClock.now().plusSeconds(3_600);
        var terms = terms(5);
        var pool = open(new PoolTerms(terms.poolId(), 5, 1, false, 0, soon, null));
        var ending = open(new PoolTerms(UUID.randomUUID(), 5, 1, false, 0, terms.opensAt(), soon));

        var eager = UUID.randomUUID();
        assertThat(decide(service, pool, arrival(eager))).isEqualTo(new AdmissionResult.NotOpen());
        TestClock.RUNNING.advanceTo(soon);
        assertThat(decide(service, pool, arrival(eager)))
                .isInstanceOfSatisfying(
                        AdmissionResult.Admitted.class,
                        it -> assertThat(it.admission().admittedAt()).isAfterOrEqualTo(soon));
        pools.pause(pool, "to look at it");
        assertThat(decide(service, pool, arrival(UUID.randomUUID())))
                .isEqualTo(new AdmissionResult.Paused());
        pools.resume(pool);
        assertThat(decide(service, pool, arrival(UUID.randomUUID())))
                .isInstanceOf(AdmissionResult.Admitted.class);
        assertThat(decide(service, ending, arrival(eager))).isEqualTo(new AdmissionResult.Closed());
        awaitSettled(ending, 5);
        transaction.executeWithoutResult(_ -> pools.closeAt(pool, TestClock.now()));
        await().atMost(TIMEOUT)
                .until(() ->
                        decide(service, pool, arrival(eager)) instanceof AdmissionResult.Closed);
        awaitSettled(pool, 3);
    }

    @Test
    void a_pool_closed_during_a_spike_keeps_its_admissions_and_returns_the_rest() {
        var pool = open(withWaitlist(1_000));
        var closing = new AtomicBoolean();

        var results =
                concurrently(
                        people(1_500),
                        person -> {
                            var result = decide(service, pool, arrival(person));
                            if (result instanceof AdmissionResult.Admitted admitted
                                    && Objects.requireNonNull(admitted.admission().number()) > 300
                                    && closing.compareAndSet(false, true)) {
                                pools.close(pool);
                            }
                            return result;
                        });

        int admitted = admissions(results).size();
        assertThat(admitted).isBetween(300, 1_000);
        awaitSettled(pool, 1_000 - admitted);
        assertThat(wares(pool)).isEqualTo(admitted);
        assertThat(count("waiting", pool)).isZero();
        assertNoDrift(pool);
    }

    @Test
    void a_waitlist_is_served_to_its_end_after_a_crash_in_between() {
        var pool = open(withWaitlist(1));
        int waiting = PoolScriptClient.CHUNK + 20;
        enterInBatches(pool, people(1 + waiting));

        poolRepository.resize(pool, waiting);
        scripts.update(poolRepository.find(pool).orElseThrow());

        awaitWares(pool, 1 + waiting);
        assertNoDrift(pool);
    }

    @Test
    void an_admission_from_before_the_closing_counts_though_it_is_stored_later() {
        var pool = open(withWaitlist(1));
        enter(pool, people(3));
        poolRepository.resize(pool, 1);
        scripts.update(poolRepository.find(pool).orElseThrow());

        pools.close(pool);

        awaitSettled(pool, 0);
        assertThat(wares(pool)).isEqualTo(2);
        assertThat(count("waiting", pool)).isZero();
    }

    @Test
    void units_released_after_the_closing_are_withdrawn() {
        var pool = open(terms(2));
        var admitted = admissions(enter(pool, people(2)));
        pools.close(pool);
        awaitSettled(pool, 0);

        release(admitted.getFirst());

        await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().withdrawn() == 1);
        assertNoDrift(pool);
    }

    @Test
    void a_pool_lost_by_redis_during_a_spike_is_rebuilt_from_postgresql() {
        var pool = open(withWaitlist(400));
        var lost = new AtomicBoolean();
        var customers = people(1_500);

        var results =
                concurrently(
                        customers,
                        person -> {
                            var result = decide(service, pool, arrival(person));
                            if (result instanceof AdmissionResult.Admitted admitted
                                    && Objects.requireNonNull(admitted.admission().number()) > 150
                                    && lost.compareAndSet(false, true)) {
                                deleteFromRedis(pool);
                            }
                            return result;
                        });
        for (int i = 0; i < results.size(); i++) {
            if (!(results.get(i) instanceof AdmissionResult.Admitted
                    || results.get(i) instanceof AdmissionResult.Waitlisted)) {
                results.set(i, decide(service, pool, arrival(customers.get(i))));
            }
        }

        assertThat(admissionRepository.admitted(pool, 0, Integer.MAX_VALUE))
                .extracting(Admission::reference)
                .containsAll(admissions(results).stream().map(Admission::reference).toList());
        assertThat(wares(pool)).isEqualTo(400);
        assertThat(pools.find(pool).orElseThrow())
                .satisfies(view -> {
                    assertThat(view.held()).isEqualTo(400);
                    assertThat(view.waiting()).isEqualTo(1_100);
                });
        assertNoDrift(pool);
    }

    @Test
    @Tag("nightly")
    void arrivals_above_the_rate_get_a_ticket_of_the_entry_queue() {
        int rate = 10;
        var terms = terms(1_000);
        var pool =
                open(new PoolTerms(terms.poolId(), 1_000, 1, false, rate, terms.opensAt(), null));
        var customers = people(60);

        long start = System.nanoTime();
        var results = enter(pool, customers);
        int seconds = (int) Duration.ofNanos(System.nanoTime() - start).toSeconds() + 1;

        assertThat(admissions(results).size()).isBetween(rate, rate * (1 + seconds));
        var last = (AdmissionResult.Queued) results.getLast();
        assertThat(last.position()).isBetween(1L, 50L);
        assertThat(last.retryAfter()).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(6));
        var reload = (AdmissionResult.Queued) decide(service, pool, arrival(customers.getLast()));
        assertThat(reload.ticket()).isEqualTo(last.ticket());
        assertThat(reload.position()).isLessThanOrEqualTo(last.position());
        assertThat(decide(service, pool, returning(customers.getLast(), "forged")))
                .isEqualTo(new AdmissionResult.UnknownTicket());
        var leaving = customers.get(customers.size() - 2);
        assertThat(service.leave(pool, leaving)).isEqualTo(LeaveResult.LEFT);
        assertThat(service.status(pool, leaving)).isEqualTo(new AdmissionStatus.NotEntered());
        assertThat(decide(service, pool, returning(UUID.randomUUID(), last.ticket())))
                .isEqualTo(new AdmissionResult.UnknownTicket());
        TestClock.RUNNING.advance(last.retryAfter());
        assertThat(decide(service, pool, returning(customers.getLast(), last.ticket())))
                .isInstanceOf(AdmissionResult.Admitted.class);
    }

    /// Positions only fall as time passes, so those who came later are queried first.
    @Test
    @Tag("nightly")
    void the_entry_queue_keeps_the_order_of_arrival() {
        var terms = terms(100);
        var pool = open(new PoolTerms(terms.poolId(), 100, 1, false, 1, terms.opensAt(), null));
        var customers = people(90);
        enter(pool, customers);
        TestClock.RUNNING.advance(Duration.ofSeconds(3));
        assertThat(decide(service, pool, arrival(customers.get(1))))
                .isInstanceOf(AdmissionResult.Admitted.class);
        var latecomer = UUID.randomUUID();

        var positions =
                Stream.concat(Stream.of(latecomer), customers.reversed().stream().limit(30))
                        .map(person -> decide(service, pool, arrival(person)))
                        .map(result -> ((AdmissionResult.Queued) result).position())
                        .toList();

        assertThat(positions.reversed()).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void joining_a_waitlist_needs_a_slot_of_the_entry_queue_only_while_others_have_one() {
        var opensAt = TestClock.now().minusSeconds(60);
        var pool = open(new PoolTerms(UUID.randomUUID(), 1, 1, true, 1, opensAt, null));
        var queueing = open(new PoolTerms(UUID.randomUUID(), 2, 1, true, 1, opensAt, null));
        await().atMost(TIMEOUT).until(() -> scripts.read(pool).state(), "OPEN"::equals);
        await().atMost(TIMEOUT).until(() -> scripts.read(queueing).state(), "OPEN"::equals);

        assertThat(repliesToNewcomers(pool, 4))
                .containsExactly("ADMITTED", "JOINED", "JOINED", "JOINED");
        assertThat(repliesToNewcomers(queueing, 30)).startsWith("ADMITTED").endsWith("QUEUED");
        assertNoDrift(queueing);
        assertThat(pools.shrink(queueing, 1)).isTrue();
        await().atMost(TIMEOUT).until(() -> scripts.read(queueing).item(0).free() == 0);
        assertThat(repliesToNewcomers(queueing, 2)).containsExactly("QUEUED", "QUEUED");
    }

    private List<String> repliesToNewcomers(UUID pool, int people) {
        var clicks = TestPools.people(people).stream().map(TestPools::arrival).toList();
        return scripts.enter(pool, clicks, null, UUID::toString, () -> "seed").replies().stream()
                .map(it -> it.text(0))
                .toList();
    }

    @Test
    void the_entry_queue_is_empty_without_a_spike() {
        var terms = terms(100);
        var pool = open(new PoolTerms(terms.poolId(), 100, 1, false, 50, terms.opensAt(), null));

        assertThat(admissions(enter(pool, people(40)))).hasSize(40);
    }

    @Test
    void old_counters_of_a_settled_pool_are_deleted_and_their_totals_stay() {
        var settled = open(withWaitlist(1));
        var running = open(withWaitlist(1));
        jdbc.sql("update pool set state = 'SETTLED' where pool_id = ?").param(settled).update();
        var now = TestClock.now();
        for (var pool : List.of(settled, running)) {
            poolRepository.saveCounts(
                    pool,
                    Stream.of(92, 91, 89)
                            .map(days ->
                                    new CountPerSecond(
                                            now.minus(Duration.ofDays(days)), "requests", days))
                            .toList());
        }

        housekeeping.purge(statistics);

        assertThat(statistics.of(settled).series()).hasSize(1);
        assertThat(statistics.of(running).series()).hasSize(3);
        assertThat(counted(settled, "requests")).isEqualTo(92 + 91 + 89);
    }

    @Test
    void arrivals_are_counted_by_result_for_each_second() {
        var pool = open(withWaitlist(10));
        var admitted = admissions(enter(pool, people(10)));
        enter(pool, people(5));
        enter(pool, admitted.stream().map(Admission::person).toList());
        service.count(pool, "ineligible");
        release(admitted.getFirst());
        sell(admitted.getLast());
        awaitSold(pool, 1);
        awaitWares(pool, 11);

        await().atMost(TIMEOUT).until(() -> counted(pool, "timedOut") == 1);
        deleteFromRedis(pool);
        await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().held() == 9);

        assertThat(statistics.of(pool).totals())
                .containsEntry("requests", 26L)
                .containsEntry("admitted", 11L)
                .containsEntry("waiting", 5L)
                .containsEntry("duplicates", 10L)
                .containsEntry("ineligible", 1L)
                .containsEntry("timedOut", 1L)
                .containsEntry("paid", 1L);
        assertThat(
                        statistics.of(pool).series().stream()
                                .mapToLong(second -> second.counts().getOrDefault("requests", 0L))
                                .sum())
                .isEqualTo(26);
    }

    @Test
    void admissions_are_counted_again_after_redis_lost_its_counters() {
        var pool = open(terms(100));
        enterInBatches(pool, people(40));

        deleteFromRedis(pool);
        await().atMost(TIMEOUT)
                .until(() ->
                        decide(service, pool, arrival(UUID.randomUUID()))
                                instanceof AdmissionResult.Admitted);
        enter(pool, people(10));

        await().atMost(TIMEOUT).until(() -> counted(pool, "admitted") == 51);
    }

    @Test
    void a_second_request_during_the_first_is_counted_as_one_duplicate() {
        var pool = open(withWaitlist(100));
        var people = people(300);
        var clicks = Stream.concat(people.stream(), people.stream()).toList();

        concurrently(clicks, person -> enterUntilDecided(pool, person));

        assertThat(statistics.of(pool).totals())
                .containsEntry("requests", 600L)
                .containsEntry("admitted", 100L)
                .containsEntry("waiting", 200L)
                .containsEntry("duplicates", 300L);
    }

    @Test
    void a_pool_with_drift_is_paused() {
        var pool = open(terms(5));
        enter(pool, people(2));

        redis.opsForHash().increment("first-come:{" + pool + "}:pool", "free", 2);

        await().atMost(TIMEOUT)
                .until(() -> {
                    TestClock.RUNNING.advance(ConsistencyMonitor.AUDIT_INTERVAL);
                    return pools.find(pool).orElseThrow().state() == PoolState.PAUSED;
                });
        assertThat(pools.find(pool).orElseThrow().pauseReason()).isEqualTo(PoolAuditor.DRIFT);
        assertThat(audits.audit(pool).orElseThrow().drift()).isEqualTo(2);
        assertThat(meters.get("winemall.pool.drift").gauge().value()).isEqualTo(2);
        // Redis is updated after the database.
        await().atMost(TIMEOUT)
                .until(() ->
                        decide(service, pool, arrival(UUID.randomUUID()))
                                instanceof AdmissionResult.Paused);
    }

    @Test
    void a_full_audit_finds_admissions_that_differ_from_the_row_of_the_pool() {
        var pool = open(terms(5));
        enter(pool, people(2));
        var clock = new TestClock(TestClock.now());
        var watch = new ConsistencyMonitor(audits, pools, clock, limits, new SimpleMeterRegistry());
        Runnable compare =
                () -> watch.compare(poolRepository.ofItems(List.of(pool)), Map.of(), Set.of());

        compare.run();
        assertThat(changeFirstQuantity(pool, 2)).isEqualTo(1);
        clock.advance(ConsistencyMonitor.AUDIT_INTERVAL);
        compare.run();
        assertThat(audits.driftFromRow(pool)).as("compares with the row only").isZero();
        clock.advance(ConsistencyMonitor.FULL_AUDIT_INTERVAL);
        compare.run();
        assertThat(audits.audit(pool).orElseThrow().drift()).isEqualTo(1);
        var driftAllowed =
                limits.takeoverDelay().multipliedBy(2).plus(ConsistencyMonitor.AUDIT_INTERVAL);
        clock.advance(driftAllowed.minusMillis(1));
        compare.run();
        assertThat(pools.find(pool).orElseThrow().state())
                .as("may be the entries of an instance that crashed")
                .isEqualTo(PoolState.OPEN);
        clock.advance(ConsistencyMonitor.AUDIT_INTERVAL);
        compare.run();

        assertThat(pools.find(pool).orElseThrow().pauseReason()).isEqualTo(PoolAuditor.DRIFT);
        changeFirstQuantity(pool, 1);
        compare.run();
        assertNoDrift(pool);
    }

    @Test
    void pools_are_reconciled_also_after_the_clock_was_set_back(
            @Autowired PoolReconciler reconciler) {
        var clock = new TestClock(TestClock.now());
        var rounds = new AtomicInteger();
        var monitor =
                new ConsistencyMonitor(audits, pools, clock, limits, new SimpleMeterRegistry()) {
                    @Override
                    public void compare(
                            List<PoolRow> unsettled, Map<UUID, RedisPool> inRedis, Set<UUID> late) {
                        rounds.incrementAndGet();
                        clock.advance(Duration.ofHours(-1));
                    }
                };
        var worker =
                new PoolReconciliationJob(
                        new DirtyPoolQueue(),
                        poolRepository,
                        admissionRepository,
                        scripts,
                        reconciler,
                        pools,
                        monitor,
                        clock,
                        limits);

        worker.start();
        await().atMost(TIMEOUT).until(() -> rounds.get() > 1);
        worker.stop();
    }

    @Test
    @Tag("nightly")
    void idle_pools_cost_little() {
        var idle = Stream.generate(() -> open(withWaitlist(10))).limit(20).toList();
        idle.forEach(pool -> enterInBatches(pool, people(12)));
        // Redis keeps the counters of the last seconds.
        TestClock.RUNNING.advance(Duration.ofSeconds(10));
        var before = new AtomicReference<>(costs());

        await("a second in which nothing happens")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    var now = costs();
                    var spent = now.minus(before.getAndSet(now));
                    assertThat(spent.looks()).isPositive();
                    assertThat(spent.countsRead()).isZero();
                    assertThat(spent.commits())
                            .as("commits of ten reconciliations and of other work")
                            .isLessThan(60);
                });
    }

    @Test
    void many_pools_are_found_at_once() {
        var all = Stream.generate(() -> open(withWaitlist(2))).limit(5).toList();
        enter(all.get(1), people(3));
        pools.pause(all.get(2), "to look at it");
        enter(all.get(3), people(1));
        pools.close(all.get(3));
        awaitSettled(all.get(3), 1);
        var unknown = UUID.randomUUID();

        var views = pools.findAll(Stream.concat(all.stream(), Stream.of(unknown)).toList());

        assertThat(views).containsOnlyKeys(all);
        assertThat(views).allSatisfy((pool, view) -> assertThat(pools.find(pool)).contains(view));
        assertThat(views.get(all.get(1)))
                .satisfies(view -> {
                    assertThat(view.held()).isEqualTo(2);
                    assertThat(view.waiting()).isEqualTo(1);
                });
        assertThat(views.get(all.get(3)).withdrawn()).isEqualTo(1);
    }

    @Test
    void an_unknown_pool_is_not_ready() {
        assertThat(decide(service, UUID.randomUUID(), arrival(UUID.randomUUID())))
                .isEqualTo(new AdmissionResult.NotReady());
        assertThat(pools.find(UUID.randomUUID())).isEmpty();
        assertThat(audits.audit(UUID.randomUUID())).isEmpty();
    }

    @Test
    void a_receipt_can_be_verified_with_the_public_key() throws ParseException, JOSEException {
        var pool = open(terms(1));
        var admission = admissions(enter(pool, people(1))).getFirst();

        var receipt = SignedJWT.parse(receipts.receipt(List.of(admission)));

        var key = JWKSet.parse(receipts.publicKeys()).getKeyByKeyId("test").toECKey();
        assertThat(key.isPrivate()).isFalse();
        assertThat(receipt.verify(new ECDSAVerifier(key))).isTrue();
        assertThat(receipt.getJWTClaimsSet().getLongClaim("number")).isEqualTo(1);
        assertThat(receipt.getJWTClaimsSet().getSubject()).isEqualTo(admission.person().toString());
    }

    @Test
    void each_line_of_the_log_contains_the_hash_of_the_line_before() throws IOException {
        var pool = open(terms(50));
        var people = people(50);
        enterInBatches(pool, people);

        var out = new ByteArrayOutputStream();
        log.write(pool, out);
        var lines = out.toString(StandardCharsets.UTF_8).lines().toList();

        assertThat(lines).hasSize(51);
        var previous = sha256(pool.toString());
        var json = JsonMapper.shared();
        for (int i = 0; i < lines.size(); i++) {
            var line = json.readTree(lines.get(i));
            assertThat(line.get("previous").asString()).isEqualTo(previous);
            previous = sha256(lines.get(i));
            if (i < people.size()) {
                assertThat(line.get("number").asInt()).isEqualTo(i + 1);
                assertThat(line.get("person").asString())
                        .isEqualTo(sha256(pool + ":" + people.get(i)));
            }
        }
        assertThat(json.readTree(lines.getLast()).get("admitted").asInt()).isEqualTo(50);
    }

    private UUID open(PoolTerms terms) {
        pools.open(terms);
        pools.open(terms);
        opened.add(terms.poolId());
        // The reconciler may have begun to build the pool first, and may not have finished.
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> scripts.read(terms.poolId()).state(),
                        Set.of("OPEN", "CLOSED")::contains);
        return terms.poolId();
    }

    /// Plays a gateway that still holds entries from this time, so that no later lottery is drawn.
    private void holdDraws(Instant since) {
        watermarks.report(new Watermark(gateway, since), TIMEOUT);
    }

    private void allowDraws() {
        watermarks.report(new Watermark(gateway, TestClock.now()), Duration.ZERO);
    }

    /// Retries an entry that was not decided in time, as clients do. On a busy machine, the first
    /// commit can take longer than a second click waits for it.
    private AdmissionResult enterUntilDecided(UUID pool, UUID person) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        AdmissionResult result;
        do {
            result = decide(service, pool, arrival(person));
        } while (result instanceof AdmissionResult.NotReady && System.nanoTime() < deadline);
        return result;
    }

    /// Sequential requests.
    private List<AdmissionResult> enter(UUID pool, List<UUID> people) {
        return people.stream().map(person -> decide(service, pool, arrival(person))).toList();
    }

    /// Keeps the order of the people, and needs only one commit for a hundred of them.
    private void enterInBatches(UUID pool, List<UUID> people) {
        people.stream()
                .map(TestPools::arrival)
                .gather(Gatherers.windowFixed(100))
                .forEach(batch ->
                        assertThat(service.attempt(pool, batch))
                                .hasOnlyElementsOfType(AdmissionAttempt.Decided.class));
    }

    private static AdmissionResult.Waitlisted waitlistedAt(long position, boolean again) {
        return new AdmissionResult.Waitlisted(Map.of(0, position), again);
    }

    private static Arrival returning(UUID person, String ticket) {
        return arrival(person, null, 1, ticket, null);
    }

    private static List<Admission> admissions(List<AdmissionResult> results) {
        List<Admission> lines = new ArrayList<>();
        for (var result : results) {
            if (result instanceof AdmissionResult.Admitted admitted) {
                lines.add(admitted.admission());
            }
        }
        return lines;
    }

    private static List<Long> numbers(int count) {
        List<Long> numbers = new ArrayList<>();
        for (long number = 1; number <= count; number++) {
            numbers.add(number);
        }
        return numbers;
    }

    private void release(Admission admission) {
        transaction.executeWithoutResult(
                _ -> admissions.release(List.of(admission.reference()), "timedOut"));
    }

    private void sell(Admission admission) {
        transaction.executeWithoutResult(
                _ -> admissions.sell(List.of(admission.reference()), "paid"));
    }

    private void deleteFromRedis(UUID pool) {
        redis.delete(redis.keys("first-come:{" + pool + "}:*"));
    }

    private long counted(UUID pool, String code) {
        return statistics.of(pool).totals().getOrDefault(code, 0L);
    }

    private void awaitSold(UUID pool, long sold) {
        await().atMost(TIMEOUT).until(() -> pools.find(pool).orElseThrow().sold() == sold);
    }

    private void awaitWares(UUID pool, int wares) {
        await().atMost(TIMEOUT).until(() -> wares(pool) == wares);
    }

    private void awaitSettled(UUID pool, long withdrawn) {
        await().atMost(TIMEOUT)
                .until(() -> pools.find(pool).orElseThrow().state() == PoolState.SETTLED);
        assertThat(
                        jdbc.sql("select withdrawn from settled where pool_id = :pool")
                                .param("pool", pool)
                                .query(Long.class)
                                .single())
                .isEqualTo(withdrawn);
    }

    private int wares(UUID pool) {
        return jdbc.sql("select count(*) from ware where pool_id = :pool")
                .param("pool", pool)
                .query(Integer.class)
                .single();
    }

    private int rowsOf(UUID pool) {
        return jdbc.sql("select count(*) from admission where pool_id = :pool")
                .param("pool", pool)
                .query(Integer.class)
                .single();
    }

    private int count(String state, UUID pool) {
        return jdbc.sql(
                        "select count(*) from admission where pool_id = :pool and state = upper(:state)")
                .param("pool", pool)
                .param("state", state)
                .query(Integer.class)
                .single();
    }

    private int changeFirstQuantity(UUID pool, int quantity) {
        return jdbc.sql(
                        "update admission set quantity = :quantity where pool_id = :pool and number = 1")
                .param("pool", pool)
                .param("quantity", quantity)
                .update();
    }

    /// Totals since the servers were started.
    private Costs costs() {
        long commits =
                jdbc.sql(
                                """
                                select xact_commit from pg_stat_database
                                where datname = current_database()
                                """)
                        .query(Long.class)
                        .single();
        var calls =
                redis.execute((RedisConnection connection) ->
                        connection.serverCommands().info("commandstats"));
        return new Costs(commits, calls(calls, "evalsha"), calls(calls, "hgetall"));
    }

    private static long calls(@Nullable Properties statistics, String command) {
        var text = Objects.requireNonNull(statistics).getProperty("cmdstat_" + command, "calls=0,");
        return Long.parseLong(text.substring("calls=".length(), text.indexOf(',')));
    }

    private record Costs(long commits, long looks, long countsRead) {

        Costs minus(Costs earlier) {
            return new Costs(
                    commits - earlier.commits,
                    looks - earlier.looks,
                    countsRead - earlier.countsRead);
        }
    }

    /// The number of writing transactions so far. The statistics of PostgreSQL are updated late.
    private long writingTransactions() {
        return jdbc.sql("select pg_snapshot_xmax(pg_current_snapshot())::text::bigint")
                .query(Long.class)
                .single();
    }

    private void assertInOrderOfArrival(UUID pool) {
        var tickets =
                admissionRepository.admitted(pool, 0, Integer.MAX_VALUE).stream()
                        .map(Admission::ticket)
                        .toList();
        assertThat(tickets).isSorted();
    }

    private void assertNoDrift(UUID pool) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> {
                    var audit = audits.audit(pool).orElseThrow();
                    assertThat(audit.drift()).as(audit.toString()).isZero();
                    assertThat(audit.redis().inFlight()).isZero();
                    assertThat(audit.database().inFlight()).isZero();
                });
    }

    private static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance("SHA-256")
                                    .digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
