package com.winemall.firstcome;

import static com.winemall.firstcome.TestPools.TIMEOUT;
import static com.winemall.test.ReplicatedValkey.RECOVERY_MAX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.pool.Wave;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.postgres.LotteryRepository;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.firstcome.redis.PoolKeys;
import com.winemall.firstcome.redis.WatermarkTracker;
import com.winemall.firstcome.redis.WatermarkTracker.Watermark;
import com.winemall.redis.FailoverRedisClient;
import com.winemall.starter.Outage;
import com.winemall.test.ReplicatedValkey;
import com.winemall.test.ReplicatedValkey.Mode;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.support.TransactionOperations;

/// A replica takes over that lacks half of the confirmed admissions and half of the confirmed lots.
@Tag("nightly")
@Tag("replicated")
@EnabledIf(ReplicatedValkey.INSTALLED)
class ValkeyFailoverIT {

    @Nested
    class BehindOneAddress extends Scenario {

        @AutoClose private static ReplicatedValkey valkey;

        @DynamicPropertySource
        static void start(DynamicPropertyRegistry registry) {
            valkey = ReplicatedValkey.start(Mode.ONE_ADDRESS);
            valkey.register(registry);
        }

        @Test
        @Order(1)
        void nothing_confirmed_is_lost_when_the_primary_becomes_a_replica() {
            failOver("ONE_ADDRESS, demoted primary", valkey, valkey::swapRoles);
        }

        /// The first primary takes over its replica's old copy of the pool, and is promoted again.
        /// The lock keeps the pool from being rebuilt in between.
        @Test
        @Order(2)
        void nothing_confirmed_is_lost_when_the_same_process_is_promoted_again(
                @Autowired JdbcPoolRepository poolRepository,
                @Autowired TransactionOperations transaction) {
            failOver(
                    "ONE_ADDRESS, there and back",
                    valkey,
                    () ->
                            transaction.executeWithoutResult(_ -> {
                                poolRepository.lock(List.of(pool));
                                valkey.swapRoles();
                                valkey.detachReplica(key);
                                valkey.swapRoles();
                            }));
        }

        @Test
        void nothing_confirmed_is_lost_when_the_primary_goes_silent() {
            failOver("ONE_ADDRESS, silent primary", valkey, () -> valkey.silencePrimary(key));
        }
    }

    @Nested
    class WithSentinel extends Scenario {

        @AutoClose private static ReplicatedValkey valkey;

        @DynamicPropertySource
        static void start(DynamicPropertyRegistry registry) {
            valkey = ReplicatedValkey.start(Mode.SENTINEL);
            valkey.register(registry);
        }

        @Test
        void nothing_confirmed_is_lost_when_the_primary_goes_silent() {
            failOver("SENTINEL, silent primary", valkey, () -> valkey.silencePrimary(key));
        }
    }

    @Nested
    class InClusterMode extends Scenario {

        @AutoClose private static ReplicatedValkey valkey;

        @DynamicPropertySource
        static void start(DynamicPropertyRegistry registry) {
            valkey = ReplicatedValkey.start(Mode.CLUSTER);
            valkey.register(registry);
        }

        @Test
        void nothing_confirmed_is_lost_when_the_primary_goes_silent() {
            failOver("CLUSTER, silent primary", valkey, () -> valkey.silencePrimary(key));
        }
    }

    /// The pool has two waves, so that it has admissions and undrawn lots at the same time. A
    /// gateway holds the draw back until the test lets it begin.
    @ServiceTest
    @DirtiesContext
    @TestPropertySource(
            properties = {
                "spring.data.redis.connect-timeout=500ms",
                "spring.data.redis.timeout=2s"
            })
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    abstract static class Scenario {

        private static final int GROUP = 20;
        private static final int UNITS = 5 * GROUP;
        private static final Duration WINDOW = Duration.ofMinutes(1);

        @Autowired private AdmissionService service;
        @Autowired private JdbcAdmissionRepository admissions;
        @Autowired private PoolService pools;
        @Autowired private PoolAuditor audits;
        @Autowired private LotteryRepository lotteries;
        @Autowired private WatermarkTracker watermarks;
        @Autowired private FailoverRedisClient redis;

        final UUID pool = UUID.randomUUID();
        final String key = PoolKeys.of(pool.toString(), "pool");
        private final UUID gateway = UUID.randomUUID();
        private final List<Admission> admitted = new ArrayList<>();
        private final List<UUID> withLots = new ArrayList<>();
        private Instant secondWave;

        @BeforeEach
        void open() {
            await().atMost(TIMEOUT).until(redis::isUp);
            secondWave = TestClock.now();
            lotteries.create(pool);
            holdDrawFor(WINDOW);
            pools.open(new PoolTerms(pool, UNITS, 1, false, 0, secondWave.minus(WINDOW), null));
        }

        void failOver(String name, ReplicatedValkey valkey, Runnable fault) {
            enterGroups();
            valkey.detachReplica(key);
            enterGroups();

            long start = System.nanoTime();
            fault.run();
            assertThat(whenAvailable(() -> service.status(pool, withLots.getLast())))
                    .isInstanceOf(AdmissionResult.InLottery.class);
            admit(UUID.randomUUID());
            var outage = Duration.ofNanos(System.nanoTime() - start);

            System.out.printf("%s: admissions again after %.1f s%n", name, outage.toMillis() / 1e3);
            assertThat(outage).isLessThan(RECOVERY_MAX);
            assertNothingLostOrGivenTwice();
        }

        private void assertNothingLostOrGivenTwice() {
            for (var admission : admitted) {
                assertThat(enter(admission.person(), null, early()))
                        .isEqualTo(new AdmissionResult.AlreadyIn(admission));
            }
            holdDrawFor(Duration.ZERO);
            await().atMost(TIMEOUT)
                    .until(() -> pools.takenUnits(pool) >= admitted.size() + withLots.size());
            TestPools.concurrently(TestPools.people(UNITS), it -> enter(it, null, TestClock.now()));

            var stored = admissions.admitted(pool, 0, Integer.MAX_VALUE);
            withLots.sort(Comparator.comparing(person -> lotteries.lotOf(pool, person)));
            assertThat(stored).hasSize(UNITS).containsAll(admitted);
            assertThat(stored)
                    .extracting(Admission::person)
                    .doesNotHaveDuplicates()
                    .containsSequence(withLots);
            await().atMost(TIMEOUT).until(() -> audits.audit(pool).orElseThrow().drift() == 0);
        }

        private void enterGroups() {
            TestPools.people(GROUP).forEach(this::admit);
            for (var person : TestPools.people(GROUP)) {
                assertThat(enter(person, new Wave(1, secondWave, List.of()), early()))
                        .isInstanceOf(AdmissionResult.InLottery.class);
                withLots.add(person);
            }
        }

        private void admit(UUID person) {
            admitted.add(
                    switch (enter(person, null, early())) {
                        case AdmissionResult.Admitted it -> it.admission();
                        // The reply to an earlier attempt was lost.
                        case AdmissionResult.AlreadyIn it -> it.admission();
                        case AdmissionResult other -> throw new AssertionError(other);
                    });
        }

        private AdmissionResult enter(UUID person, @Nullable Wave wave, Instant at) {
            return whenAvailable(() ->
                    TestPools.decide(service, pool, TestPools.arrival(person, wave, at, WINDOW)));
        }

        /// Retries a request for as long as it would get 503. Any other failure fails the test.
        private static <T> T whenAvailable(Callable<T> request) {
            return await().atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptionsMatching(Outage::isCauseOf)
                    .until(
                            request,
                            it ->
                                    !(it instanceof AdmissionResult.NotReady
                                            || it instanceof AdmissionResult.Rejected));
        }

        private void holdDrawFor(Duration lease) {
            watermarks.report(new Watermark(gateway, early()), lease);
        }

        private Instant early() {
            return secondWave.minusSeconds(2);
        }
    }
}
