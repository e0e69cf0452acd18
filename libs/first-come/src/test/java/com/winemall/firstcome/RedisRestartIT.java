package com.winemall.firstcome;

import static com.winemall.firstcome.TestPools.TIMEOUT;
import static com.winemall.firstcome.TestPools.arrival;
import static com.winemall.firstcome.TestPools.decide;
import static com.winemall.firstcome.TestPools.people;
import static com.winemall.firstcome.TestPools.terms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.embedded.FreePorts;
import com.winemall.embedded.RedisServer;
import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestClock;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/// Redis is killed during a traffic spike and restarted from its append-only file, which may lack
/// the last second.
@ServiceTest
@DirtiesContext
class RedisRestartIT {

    @TempDir private static Path directory;
    private static final int PORT = FreePorts.next();
    private static RedisServer server;

    private final AdmissionService service;
    private final PoolService pools;
    private final PoolAuditor audits;
    private final JdbcClient jdbc;

    RedisRestartIT(
            AdmissionService service, PoolService pools, PoolAuditor audits, JdbcClient jdbc) {
        this.service = service;
        this.pools = pools;
        this.audits = audits;
        this.jdbc = jdbc;
    }

    @DynamicPropertySource
    static void redis(DynamicPropertyRegistry registry) {
        startRedis();
        registry.add("spring.data.redis.url", () -> "redis://127.0.0.1:" + PORT);
        registry.add("spring.data.redis.timeout", () -> "1s");
    }

    @AfterAll
    static void end() {
        server.close();
    }

    @Test
    void admissions_survive_a_kill_of_redis_during_a_spike() {
        var pool = terms(300).poolId();
        pools.open(new PoolTerms(pool, 300, 1, true, 0, TestClock.now().minusSeconds(1), null));
        var decided = new AtomicInteger();

        var results =
                TestPools.concurrently(
                        people(1_000),
                        person -> {
                            var result = persistently(pool, person);
                            if (decided.incrementAndGet() == 200) {
                                killRedis();
                                startRedis();
                            }
                            return result;
                        });

        Set<UUID> confirmed = new HashSet<>();
        for (var result : results) {
            switch (result) {
                case AdmissionResult.Admitted in -> confirmed.add(in.admission().person());
                // Admitted by a request whose response was lost.
                case AdmissionResult.AlreadyIn in -> confirmed.add(in.admission().person());
                default -> assertThat(result).isInstanceOf(AdmissionResult.Waitlisted.class);
            }
        }
        // The kill takes the admissions that were not confirmed yet. If the waitlist has begun by
        // then, their units go to people who were waitlisted.
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(
                                        jdbc.sql("select person from ware where pool_id = :pool")
                                                .param("pool", pool)
                                                .query(UUID.class)
                                                .list())
                                .hasSize(300)
                                .doesNotHaveDuplicates()
                                .containsAll(confirmed));
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(DataAccessException.class)
                .untilAsserted(() -> {
                    var audit = audits.audit(pool).orElseThrow();
                    assertThat(audit.drift()).as(audit.toString()).isZero();
                    assertThat(audit.redis().held()).isEqualTo(300);
                    assertThat(audit.redis().waiting()).isEqualTo(700);
                });
    }

    @Test
    void while_redis_is_down_requests_fail_at_once_and_pools_are_read_from_postgresql() {
        var terms = terms(3);
        pools.open(terms);
        decide(service, terms.poolId(), arrival(UUID.randomUUID()));

        killRedis();
        try {
            // Rejected by the client, so nothing waits for a timeout.
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThatThrownBy(() ->
                                            decide(
                                                    service,
                                                    terms.poolId(),
                                                    arrival(UUID.randomUUID())))
                                    .isInstanceOf(DataAccessException.class)
                                    .rootCause()
                                    .hasMessageContaining("Commands are rejected"));
            assertThat(pools.find(terms.poolId()).orElseThrow().free()).isEqualTo(2);
            pools.grow(terms.poolId(), 1);
        } finally {
            startRedis();
        }

        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(DataAccessException.class)
                .until(() -> audits.audit(terms.poolId()).orElseThrow().redis().free() == 3);
        assertThat(persistently(terms.poolId(), UUID.randomUUID()))
                .isInstanceOf(AdmissionResult.Admitted.class);
    }

    /// Retries the request while its result is unknown.
    private AdmissionResult persistently(UUID pool, UUID person) {
        return await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(DataAccessException.class)
                .until(
                        () -> decide(service, pool, arrival(person)),
                        result ->
                                !(result instanceof AdmissionResult.NotReady
                                        || result instanceof AdmissionResult.Rejected));
    }

    private static void startRedis() {
        server =
                RedisServer.start(
                        Path.of(System.getProperty("java.io.tmpdir"), "winemall-test-binaries"),
                        directory,
                        PORT,
                        Path.of("target", "redis-restart.log"));
    }

    private static void killRedis() {
        ProcessHandle.of(server.pid()).ifPresent(ProcessHandle::destroyForcibly);
        server.close();
    }
}
