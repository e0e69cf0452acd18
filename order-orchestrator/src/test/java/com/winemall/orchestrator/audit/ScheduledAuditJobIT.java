package com.winemall.orchestrator.audit;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.audit.Violation;
import com.winemall.audit.order.AuditTimingApi.AuditTiming;
import com.winemall.audit.order.NoticedDataLoss;
import com.winemall.contracts.CustomerId;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.audit.rules.OrderRule;
import com.winemall.orchestrator.audit.rules.ReadModelRule;
import com.winemall.orchestrator.audit.rules.SagaFactReader;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.test.web.servlet.client.RestTestClient;

/// Scheduled audits.
@OrchestratorServiceTest
class ScheduledAuditJobIT {

    private static final AuditRule OF_ORDERS = AuditRule.DUE_ORDER_IS_HANDLED;
    private static final AuditRule OF_PRODUCTS = AuditRule.HELD_MATCHES_HOLDS;
    private static final Duration INTERVAL = Duration.ofMinutes(15);
    private static final Duration RECHECK = AuditResultRepository.RECHECK_DELAY;
    private static final AuditTiming QUIET = new AuditTiming(Set.of(), false);
    private static final NoticedDataLoss DATA_LOSS =
            new NoticedDataLoss("order-service", Instant.parse("2026-03-05T04:00:00.123456Z"));
    private static final String SECRET = "a secret that is long enough for a test";

    private final AuditLeaseRepository auditLeaseRepository;
    private final TaskScheduler scheduler;
    private final TestClock clock;
    private final SagaFactReader sagas;
    private final AuditResultRepository results;
    private final AuditFindingRepository findings;
    private final JdbcClient jdbc;
    private final RestTestClient http;
    private SimpleMeterRegistry meters;
    private FakeServices services;

    ScheduledAuditJobIT(
            AuditLeaseRepository auditLeaseRepository,
            TaskScheduler scheduler,
            TestClock clock,
            SagaFactReader sagas,
            AuditResultRepository results,
            AuditFindingRepository findings,
            JdbcClient jdbc,
            @LocalServerPort int port) {
        this.auditLeaseRepository = auditLeaseRepository;
        this.scheduler = scheduler;
        this.clock = clock;
        this.sagas = sagas;
        this.results = results;
        this.findings = findings;
        this.jdbc = jdbc;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
    }

    @BeforeEach
    void open() {
        services = new FakeServices();
        meters = new SimpleMeterRegistry();
        jdbc.sql("delete from shop_audit").update();
        jdbc.sql("insert into shop_audit (due_at) values (?)").param(utc(clock.instant())).update();
        results.save(List.of());
    }

    @AfterEach
    void close() {
        services.close();
        jdbc.sql("delete from audit_finding").update();
    }

    @Test
    void of_many_instances_one_runs_the_audit_with_its_own_token() throws Exception {
        var schedule = schedule(INTERVAL);
        var gate = new CyclicBarrier(10);
        Callable<Void> poll =
                () -> {
                    gate.await();
                    schedule.runIfDue();
                    return null;
                };

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var future : threads.invokeAll(Collections.nCopies(10, poll))) {
                future.get();
            }
        }

        assertThat(services.secrets()).containsExactly(SECRET);
        assertThat(services.authorizations()).containsExactly("Bearer good");
        assertThat(dueIn()).isEqualTo(INTERVAL);
    }

    @Test
    void each_invariant_has_a_gauge_and_the_result_an_age() {
        services.reports("orders", Check.notRun(OF_ORDERS, "one is wrong"));
        services.reports("products", Check.of(OF_PRODUCTS, List.of()));
        var schedule = schedule(INTERVAL);

        schedule.runIfDue();

        assertThat(holds(OF_ORDERS)).isZero();
        assertThat(holds(OF_PRODUCTS)).isEqualTo(1);
        assertThat(meters.find(AuditMetrics.HOLDS).gauges())
                .hasSize(3 + OrderRule.ALL.size() + ReadModelRule.ALL.size());
        var before = age();
        clock.advance(Duration.ofSeconds(20));
        schedule.runIfDue();
        assertThat(age() - before).isCloseTo(20, within(0.01));
    }

    @Test
    void the_result_and_its_findings_have_the_time_of_the_services_clock() {
        var wine = UUID.randomUUID();
        services.reports("products", Check.of(OF_PRODUCTS, List.of(new Violation(wine, "wrong"))));
        clock.advance(Duration.ofDays(3));

        schedule(INTERVAL).runIfDue();

        assertThat(results.latest().ranAt()).isEqualTo(clock.instant());
        assertThat(findings.unresolved())
                .filteredOn(finding -> finding.subject().equals(wine))
                .extracting(Finding::foundAt)
                .containsExactly(clock.instant());
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void a_broken_rule_is_an_error_and_an_unchecked_one_a_warning(CapturedOutput output) {
        var violation = new Violation(UUID.randomUUID(), "wrong");
        services.reports("products", Check.of(OF_PRODUCTS, List.of(violation)));
        services.reports("orders", Check.notRun(OF_ORDERS, "no response"));

        schedule(INTERVAL).runIfDue();

        assertThat(output.getOut().lines().filter(line -> line.contains("a broken invariant")))
                .singleElement(STRING)
                .contains("ERROR", OF_PRODUCTS.name());
        assertThat(output.getOut().lines().filter(line -> line.contains("could not check")))
                .singleElement(STRING)
                .contains("WARN", OF_ORDERS.name());
    }

    @Test
    void a_newly_broken_invariant_is_rechecked_soon() {
        services.reports("orders", Check.notRun(OF_ORDERS, "one is wrong"));
        var schedule = schedule(INTERVAL);

        schedule.runIfDue();
        assertThat(dueIn()).isEqualTo(RECHECK);
        becomesDue();
        schedule.runIfDue();

        assertThat(dueIn()).isEqualTo(INTERVAL);
        services.reports("orders", Check.of(OF_ORDERS, List.of()));
        becomesDue();
        schedule.runIfDue();
        assertThat(holds(OF_ORDERS)).isEqualTo(1);
    }

    @Test
    void after_a_crash_the_audit_runs_when_the_lease_has_expired() {
        assertThat(auditLeaseRepository.claim(true, QUIET)).isPresent();
        var schedule = schedule(INTERVAL);

        schedule.runIfDue();
        assertThat(services.secrets()).isEmpty();
        leaseAgesBy(AuditLeaseRepository.LEASE);
        schedule.runIfDue();

        assertThat(services.secrets()).hasSize(1);
    }

    @Test
    void an_expired_lease_does_not_change_the_schedule() {
        var late = auditLeaseRepository.claim(true, QUIET).orElseThrow();
        leaseAgesBy(AuditLeaseRepository.LEASE);
        schedule(INTERVAL).runIfDue();

        auditLeaseRepository.finish(late, Duration.ZERO);

        assertThat(dueIn()).isGreaterThan(Duration.ofMinutes(14));
    }

    @Test
    void without_a_token_the_audit_is_retried_soon() {
        services.reports("orders", Check.notRun(OF_ORDERS, "one is wrong"));
        services.dies("/users/auditor/token");

        schedule(INTERVAL).runIfDue();

        assertThat(results.latest().checks()).isEmpty();
        assertThat(auditLeaseRepository.claim(true, QUIET)).isEmpty();
        leaseAgesBy(RECHECK);
        assertThat(auditLeaseRepository.claim(true, QUIET)).isPresent();
    }

    @Test
    void with_an_interval_of_zero_no_audit_runs_and_the_metrics_show_the_last_result() {
        results.save(List.of(Check.notRun(OF_ORDERS, "one is wrong")));

        schedule(Duration.ZERO).runIfDue();

        assertThat(services.secrets()).isEmpty();
        assertThat(holds(OF_ORDERS)).isZero();
    }

    @Test
    void a_requested_audit_also_schedules_a_recheck() {
        var broken = List.of(Check.notRun(OF_ORDERS, "one is wrong"));
        runsWithoutResult();

        results.save(broken);
        var first = dueIn();
        runsWithoutResult();
        results.save(broken);

        assertThat(first).isEqualTo(RECHECK);
        assertThat(dueIn()).isGreaterThan(RECHECK);
    }

    @Test
    void the_audit_is_retried_soon_until_every_service_responds() {
        var down = List.of(Check.notRun(AuditRule.ORDER_SERVICE_RESPONDS, "no response"));
        results.save(down);
        runsWithoutResult();

        results.save(down);
        var whileDown = dueIn();
        runsWithoutResult();
        results.save(List.of());

        assertThat(whileDown).isEqualTo(RECHECK);
        assertThat(dueIn()).isEqualTo(INTERVAL);
    }

    @Test
    void operators_can_read_the_last_result() {
        results.save(List.of(Check.notRun(OF_ORDERS, "one is wrong")));

        latest(TestTokens.admin(new CustomerId(UUID.randomUUID()), clock.instant()))
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.ranAt")
                .isNotEmpty()
                .jsonPath("$.checks[0].ruleId")
                .isEqualTo(OF_ORDERS.name())
                .jsonPath("$.checks[0].name")
                .isEqualTo(OF_ORDERS.title().en())
                .jsonPath("$.checks[0].title.ko")
                .isEqualTo(OF_ORDERS.title().ko())
                .jsonPath("$.checks[0].detail")
                .isEqualTo("one is wrong");
        latest(TestTokens.customer(new CustomerId(UUID.randomUUID()), clock.instant()))
                .expectStatus()
                .isForbidden();
    }

    @Test
    void scheduled_audits_need_a_strong_secret() {
        for (var secret :
                new @Nullable String[] {null, "short", "this-auditor-is-for-the-local-mall-only"}) {
            assertThatThrownBy(() -> token(INTERVAL, secret))
                    .isInstanceOf(InvalidSettingException.class)
                    .hasMessageStartingWith("winemall.auditor.secret ");
        }
        assertThat(token(Duration.ZERO, null)).isNotNull();
    }

    @Test
    void a_requested_audit_runs_in_the_background_and_keeps_its_lease_while_a_service_is_slow() {
        var response = new CompletableFuture<Boolean>();
        services.beforeResponse(_ -> response.join());

        try {
            assertThat(schedule(Duration.ZERO).request(AuditKind.EVERYTHING)).isTrue();

            await().untilAsserted(
                            () -> assertThat(results.latest().percentDone()).isBetween(1, 99));
            leaseAgesBy(AuditLeaseRepository.LEASE);
            await().until(auditLeaseRepository::isLeased);
            assertThat(auditLeaseRepository.claim(true, QUIET)).isEmpty();
        } finally {
            response.complete(true);
        }
        await().until(() -> results.latest().percentDone() == null);
        assertThat(results.latest().checks()).isNotEmpty();
    }

    @Test
    void requests_share_one_run_and_outlast_the_instance_that_began_it() {
        auditLeaseRepository.request(AuditKind.EVERYTHING);
        auditLeaseRepository.request(AuditKind.CHANGES);
        var killed = auditLeaseRepository.claim(false, QUIET).orElseThrow();

        leaseAgesBy(AuditLeaseRepository.LEASE);
        var next = auditLeaseRepository.claim(false, QUIET).orElseThrow();

        assertThat(next.kind()).isEqualTo(AuditKind.EVERYTHING);
        assertThat(auditLeaseRepository.renew(killed, 50)).isFalse();
        auditLeaseRepository.finish(next, INTERVAL);
        assertThat(auditLeaseRepository.claim(false, QUIET)).isEmpty();
    }

    @Test
    void a_request_during_a_run_gets_the_next_one() {
        var first = auditLeaseRepository.claim(true, QUIET).orElseThrow();

        auditLeaseRepository.request(AuditKind.CHANGES);

        assertThat(auditLeaseRepository.claim(true, QUIET)).isEmpty();
        auditLeaseRepository.finish(first, INTERVAL);
        assertThat(auditLeaseRepository.claim(true, QUIET))
                .map(AuditLeaseRepository.Job::kind)
                .contains(AuditKind.CHANGES);
    }

    @Test
    void a_run_that_has_lost_its_lease_stores_nothing() {
        services.beforeResponse(
                _ -> jdbc.sql("update shop_audit set lease = gen_random_uuid()").update());

        schedule(INTERVAL).runIfDue();

        assertThat(services.authorizations()).isNotEmpty();
        assertThat(results.latest().checks()).isEmpty();
    }

    @Test
    void a_long_audit_gets_a_new_token_in_time() {
        var authorization = token(INTERVAL, SECRET).refreshing();

        clock.advance(Duration.ofMinutes(6));

        assertThat(List.of(authorization.get(), authorization.get())).containsOnly("Bearer good");
        assertThat(services.secrets()).hasSize(2);
    }

    @Test
    void a_data_loss_starts_audits_until_one_has_checked_all_rules_that_hold_orders() {
        services.reports(new AuditTiming(Set.of(DATA_LOSS), true));
        services.reports("orders", Check.notRun(AuditRule.PAYMENT_MATCHES_PROVIDER, "no response"));
        var schedule = schedule(Duration.ZERO);

        schedule.runIfDue();
        schedule.runIfDue();
        assertThat(services.secrets()).hasSize(1);
        assertThat(services.audited()).isEmpty();
        services.reports("orders", Check.of(AuditRule.PAYMENT_MATCHES_PROVIDER, List.of()));
        leaseAgesBy(RECHECK);
        schedule.runIfDue();

        assertThat(services.audited()).containsExactly(DATA_LOSS);
    }

    @Test
    void an_audit_does_not_count_for_a_data_loss_that_happens_while_it_runs() {
        auditLeaseRepository.request(AuditKind.EVERYTHING);
        services.beforeResponse(_ -> services.reports(new AuditTiming(Set.of(DATA_LOSS), false)));

        schedule(INTERVAL).runIfDue();

        assertThat(results.latest().checks()).isNotEmpty();
        assertThat(services.audited()).isEmpty();
    }

    @Test
    void a_release_postpones_the_regular_audit_for_a_while_but_none_that_an_operator_awaits() {
        services.reports(new AuditTiming(Set.of(), true));
        var schedule = schedule(INTERVAL);

        results.scheduleWithin(Duration.ZERO);
        schedule.runIfDue();
        assertThat(services.secrets()).hasSize(1);
        becomesDue();
        schedule.runIfDue();
        assertThat(services.secrets()).hasSize(1);
        clock.advance(AuditLeaseRepository.POSTPONEMENT_MAX);
        schedule.runIfDue();

        assertThat(services.secrets()).hasSize(2);
    }

    @Test
    void without_the_secret_a_request_is_rejected_instead_of_waiting_for_ever() {
        var admin = TestTokens.admin(new CustomerId(UUID.randomUUID()), clock.instant());

        var response =
                http.post()
                        .uri("/api/audit/runs")
                        .header("Authorization", "Bearer " + admin)
                        .exchange();

        response.expectBody().jsonPath("$.code").isEqualTo("NO_AUDITOR_SECRET");
        assertThat(results.latest().percentDone()).isNull();
    }

    // Helpers.

    /// The lease has the database's time, which no test can advance.
    private void leaseAgesBy(Duration time) {
        jdbc.sql("update shop_audit set leased_until = leased_until - :time::interval")
                .param("time", time.toString())
                .update();
    }

    private ScheduledAuditJob schedule(Duration interval) {
        var settings = new AuditSettings(new AuditSettings.Schedule(interval));
        var progress = new AuditCheckpointRepository(jdbc, findings, clock);
        return new ScheduledAuditJob(
                auditLeaseRepository,
                scheduler,
                new ShopAudit(services.clients(), sagas, clock),
                progress,
                new AuditResultHandler(List.of(), findings, results, progress, services.clients()),
                results,
                token(interval, SECRET),
                new AuditMetrics(meters, clock),
                settings);
    }

    private AuditTokenClient token(Duration interval, @Nullable String secret) {
        return new AuditTokenClient(
                clock,
                new AuditTokenClient.Settings(secret == null ? null : new Secret(secret)),
                new AuditSettings(new AuditSettings.Schedule(interval)),
                services.clients(),
                new MockEnvironment());
    }

    private RestTestClient.ResponseSpec latest(String token) {
        return http.get()
                .uri("/api/audit/latest")
                .header("Authorization", "Bearer " + token)
                .exchange();
    }

    private void becomesDue() {
        clock.advance(dueIn());
    }

    /// Leaves the next audit due after the interval.
    private void runsWithoutResult() {
        becomesDue();
        auditLeaseRepository.finish(
                auditLeaseRepository.claim(true, QUIET).orElseThrow(), INTERVAL);
    }

    private Duration dueIn() {
        var dueAt = jdbc.sql("select due_at from shop_audit").query(OffsetDateTime.class).single();
        return Duration.between(clock.instant(), dueAt.toInstant());
    }

    private double holds(AuditRule rule) {
        return meters.get(AuditMetrics.HOLDS).tag("rule", rule.name()).gauge().value();
    }

    private double age() {
        return meters.get(AuditMetrics.AGE).timeGauge().value(TimeUnit.SECONDS);
    }
}
