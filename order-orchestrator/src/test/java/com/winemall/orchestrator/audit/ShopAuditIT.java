package com.winemall.orchestrator.audit;

import static com.winemall.audit.AuditRule.COMMITTED_STOCK_IS_PAID;
import static com.winemall.audit.AuditRule.ENDED_ORDER_HAS_NO_COUPON;
import static com.winemall.audit.AuditRule.ENDED_ORDER_HAS_NO_STOCK;
import static com.winemall.audit.AuditRule.ORDER_MATCHES_HOLD;
import static com.winemall.audit.AuditRule.ORDER_MATCHES_SAGA;
import static com.winemall.audit.AuditRule.OUTCOME_HAS_EMAIL;
import static com.winemall.audit.AuditRule.PAID_ORDER_HAS_STOCK;
import static com.winemall.audit.AuditRule.PAYABLE_ORDER_HAS_STOCK;
import static com.winemall.orchestrator.OtherServices.rejected;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.audit.Violation;
import com.winemall.audit.order.NoticedDataLoss;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.OtherServices;
import com.winemall.orchestrator.audit.ReadModelAudit.Items;
import com.winemall.orchestrator.audit.rules.Fact.Balance;
import com.winemall.orchestrator.audit.rules.Fact.LiveHold;
import com.winemall.orchestrator.audit.rules.Fact.LiveRedemption;
import com.winemall.orchestrator.audit.rules.Fact.OrderEmails;
import com.winemall.orchestrator.audit.rules.Fact.OrderFact;
import com.winemall.orchestrator.audit.rules.FactFilter;
import com.winemall.orchestrator.audit.rules.OrderRule;
import com.winemall.orchestrator.audit.rules.ReadModelRule;
import com.winemall.orchestrator.audit.rules.SagaFactReader;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The audit of services that agree, that disagree, and that change during the audit.
@OrchestratorServiceTest
class ShopAuditIT {

    private static final Duration GRACE = Duration.ofSeconds(10);

    private final TestClock clock;
    private final SagaFactReader sagas;
    private final AuditCheckpointRepository auditCheckpointRepository;
    private final AuditFindingRepository findings;
    private final OtherServices mall;
    private FakeServices services;

    ShopAuditIT(
            TestClock clock,
            SagaFactReader sagas,
            AuditCheckpointRepository auditCheckpointRepository,
            AuditFindingRepository findings) {
        this.clock = clock;
        this.sagas = sagas;
        this.auditCheckpointRepository = auditCheckpointRepository;
        this.findings = findings;
        this.mall = new OtherServices(clock);
    }

    @BeforeEach
    void open() {
        services = new FakeServices();
    }

    @AfterEach
    void closeServices() {
        services.close();
    }

    @AfterAll
    void close() {
        mall.close();
    }

    @Test
    void all_checks_hold_if_the_services_agree() {
        var accepted = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        var beingPaid = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        var paying = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var paid = mall.bringTo(SagaState.ORDER_PAID, mall.anOrderWithCoupon());
        var delivered = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var backordered = mall.bringTo(SagaState.AWAIT_STOCK, mall.anOrderThatWaits());
        var ended = ended();
        services.stubFact(orderIs(accepted, "NOTPAYED"));
        services.stubFact(orderIs(beingPaid, "PAYING"));
        services.stubFact(orderIs(paying, "PAYING"));
        services.stubFact(orderIs(paid, "PREPARING"));
        services.stubFact(orderIs(delivered, "DELIVERED"));
        services.stubFact(orderIs(backordered, "BACKORDERED"));
        services.stubFact(orderIs(ended, "STOCK_OUT"));
        services.stubFact(hold(accepted, "HELD"));
        services.stubFact(hold(beingPaid, "HELD"));
        services.stubFact(hold(paying, "COMMITTED"));
        services.stubFact(hold(paid, "COMMITTED"));
        services.stubFact(hold(delivered, "COMMITTED"));
        services.stubFact(hold(backordered, "BACKORDERED"));
        services.stubFact(redemption(paid));
        services.stubFact(emailsOf(accepted, "PAYMENT_REQUEST", "PAYMENT_REMINDER"));
        services.stubFact(emailsOf(paid, "PAYMENT_REQUEST", "ORDER_PAID"));
        services.stubFact(emailsOf(delivered, "ORDER_SHIPPED"));
        services.stubFact(emailsOf(ended, "OUT_OF_STOCK"));
        clock.advance(GRACE.plusMillis(1));

        // Each list has several pages.
        assertThat(audit(2))
                .hasSize(1 + OrderRule.ALL.size() + ReadModelRule.ALL.size())
                .allMatch(Check::holds);
    }

    @Test
    void bookings_that_differ_from_what_is_owed_are_found_and_a_refund_in_progress_is_not() {
        var refunding = UUID.randomUUID();
        var wrong = UUID.randomUUID();
        services.stubFact(new Balance(refunding, 200_000, 60_000, 140_000, clock.instant()));
        services.stubFact(new Balance(wrong, 143_000, 0, 140_000, clock.instant()));
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(AuditRule.BOOKINGS_MATCH_OWED).detail())
                .isEqualTo(
                        wrong + " has bookings of 143000, further refunds of 0, and owes 140000");
    }

    @Test
    void sales_and_their_units_that_disagree() {
        var right =
                List.of(
                        sale("SCHEDULED", 4, 0, 6),
                        sale("OPEN", null, 10, 2),
                        sale("RETURNING", null, 10, 0));
        var wrong =
                List.of(
                        sale("SCHEDULED", 4, 0, 3),
                        sale("OPEN", null, 9, 0),
                        sale("CLOSED", null, 0, 1));
        var closing = sale("OPEN", null, 0, 0);
        services.beforeResponse(path -> {
            if (path.contains("/sale-units")) {
                services.stubFact(new SaleAudit.Sale(closing, closing, "CLOSED", 10, null, 1));
            }
        });

        var check = audit(2).getLast();

        assertThat(check.holds()).isFalse();
        assertThat(check.detail())
                .contains(wrong.stream().map(UUID::toString).toList())
                .doesNotContain(right.stream().map(UUID::toString).toList())
                .doesNotContain(closing.toString());
    }

    /// A sale of ten units, and what the stock has for it.
    private UUID sale(String status, @Nullable Integer available, int allotted, int earmarked) {
        var id = UUID.randomUUID();
        services.stubFact(new SaleAudit.Sale(id, id, status, 10, available, 1));
        services.stubFact(new SaleAudit.Units(id, id, allotted, earmarked));
        return id;
    }

    @Test
    void orders_and_sagas_that_disagree() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        services.stubFact(orderIs(order, "NOTPAYED"));
        var withoutEmail = mall.anOrder();
        services.stubFact(orderIs(withoutEmail, "PENDING"));
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(ORDER_MATCHES_SAGA).detail())
                .contains(order.orderId() + " is NOTPAYED, its saga at ORDER_PAID")
                .contains(withoutEmail.orderId() + " is PENDING and has no saga");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HELD", "BACKORDERED", "COMMITTED"})
    void an_ended_order_that_holds_stock(String state) {
        var order = ended();
        services.stubFact(orderIs(order, "STOCK_OUT"));
        services.stubFact(hold(order, state));
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(ENDED_ORDER_HAS_NO_STOCK).detail())
                .isEqualTo(order.orderId() + " has ended and is " + state);
    }

    @Test
    void an_ended_or_unknown_order_that_uses_a_coupon() {
        var order = ended();
        var unknown = mall.anOrder();
        services.stubFact(orderIs(order, "STOCK_OUT"));
        services.stubFact(redemption(order));
        services.stubFact(redemption(unknown));
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(ENDED_ORDER_HAS_NO_COUPON).detail())
                .contains(order.orderId() + " has ended and uses a coupon")
                .contains(unknown.orderId() + " has ended and uses a coupon");
    }

    @Test
    void a_payable_order_without_stock() {
        var order = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        services.stubFact(orderIs(order, "NOTPAYED"));
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(PAYABLE_ORDER_HAS_STOCK).detail())
                .isEqualTo(order.orderId() + " is accepted, but holds no stock");
    }

    @Test
    void a_paid_order_without_committed_stock() {
        var without = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var held = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var early = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        services.stubFact(orderIs(without, "PREPARING"));
        services.stubFact(orderIs(held, "SHIPPING"));
        services.stubFact(hold(held, "HELD"));
        services.stubFact(orderIs(early, "DELIVERED"));
        services.stubFact(hold(early, "COMMITTED"));
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(PAID_ORDER_HAS_STOCK).detail())
                .contains(without.orderId() + " is PREPARING, its stock released")
                .contains(held.orderId() + " is SHIPPING, its stock HELD")
                .contains(early.orderId() + " is DELIVERED, its saga at ORDER_COMPLETED");
    }

    @Test
    void an_order_with_fewer_bottles_than_its_stock() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var fact = orderIs(order, "DELIVERED");
        services.stubFact(
                new OrderFact(fact.orderId(), fact.status(), null, 1, fact.since(), false));
        services.stubFact(hold(order, "COMMITTED"));
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(ORDER_MATCHES_HOLD).detail())
                .isEqualTo(order.orderId() + " has 1 bottles, its stock 2");
    }

    @Test
    void committed_stock_of_an_unpaid_or_unknown_order() {
        var unpaid = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        var unknown = mall.anOrder();
        services.stubFact(orderIs(unpaid, "NOTPAYED"));
        services.stubFact(hold(unpaid, "COMMITTED"));
        services.stubFact(hold(unknown, "COMMITTED"));
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(COMMITTED_STOCK_IS_PAID).detail())
                .contains(unpaid.orderId() + " is COMMITTED, its order NOTPAYED")
                .contains(unknown.orderId() + " is COMMITTED, its order unknown");
    }

    @Test
    void an_order_without_an_email_to_its_customer() {
        var accepted = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        var paid = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var ended = ended();
        services.stubFact(orderIs(accepted, "NOTPAYED"));
        services.stubFact(orderIs(paid, "PREPARING"));
        services.stubFact(emailsOf(paid, "PAYMENT_REQUEST"));
        services.stubFact(orderIs(ended, "STOCK_OUT"));
        services.stubFact(emailsOf(ended, "PAYMENT_REQUEST", "PAYMENT_REMINDER"));
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(OUTCOME_HAS_EMAIL).detail())
                .contains(accepted.orderId() + " is NOTPAYED, but has no email")
                .contains(paid.orderId() + " is PREPARING, but has no email")
                .contains(ended.orderId() + " is STOCK_OUT, but has no email");
    }

    @Test
    void a_scheduled_run_waits_for_emails_that_lag_behind_during_a_spike() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var id = order.orderId().value();
        var copied = ReadModelRule.EMAILS.id();
        services.stubFact(orderIs(order, "PREPARING"));
        services.stubFact(
                ReadModelRule.EMAILS.source(),
                new Items(id, Set.of("ORDER_PAID"), null, clock.instant()));

        clock.advance(Duration.ofMinutes(1));
        var early = scheduledRun();
        clock.advance(Duration.ofSeconds(121));
        var late = scheduledRun();

        assertThat(find(early, OUTCOME_HAS_EMAIL).holds()).isTrue();
        assertThat(find(early, copied).holds()).isTrue();
        assertThat(find(late, OUTCOME_HAS_EMAIL).detail()).contains(id.toString());
        assertThat(find(late, copied).detail()).contains(id.toString());
    }

    @Test
    void a_read_model_that_lacks_an_item_is_found_unless_it_is_recent_or_arrives_meanwhile() {
        var rule = ReadModelRule.EMAILS;
        var ids = Stream.generate(UUID::randomUUID).limit(4).toList();
        var old = clock.instant().minus(GRACE).minusMillis(1);
        var due = Set.of("ORDER_PAID", "ORDER_READY 2");
        for (var id : ids) {
            var since = id.equals(ids.get(1)) ? clock.instant() : old;
            services.stubFact(rule.source(), new Items(id, due, null, since));
            services.stubFact(
                    rule.readModel(),
                    new Items(id, Set.of("ORDER_PAID", "ORDER_READY 1"), null, null));
        }
        services.stubFact(rule.readModel(), new Items(ids.get(2), due, null, null));
        services.beforeResponse(path -> {
            if (path.contains("/due-emails?ids=")) {
                services.stubFact(rule.readModel(), new Items(ids.get(3), due, null, null));
            }
        });

        assertThat(find(audit(2), rule.id()).detail())
                .isEqualTo(ids.getFirst() + ": notification-service lacks ORDER_READY");
    }

    @Test
    void a_long_read_model_is_read_in_pages_and_still_shows_each_gap() {
        var rule = ReadModelRule.USERS;
        var ids = LongStream.rangeClosed(1, 500).mapToObj(it -> new UUID(1, it)).toList();
        var lost = List.of(ids.getFirst(), ids.get(250), ids.getLast());
        for (var id : ids) {
            var account = new Items(id, Set.of("ACCOUNT"), null, null);
            services.stubFact(rule.source(), account);
            if (!lost.contains(id)) {
                services.stubFact(rule.readModel(), account);
            }
        }
        var requests = new AtomicInteger();
        services.beforeResponse(path -> requests.addAndGet(path.contains("/customers?") ? 1 : 0));

        assertThat(List.of(check(rule.id()).detail().split("; ", -1)))
                .map(it -> UUID.fromString(it.substring(0, 36)))
                .isEqualTo(lost);
        assertThat(requests).hasValueLessThan(ids.size() / FactFilter.IDS_MAX);
    }

    @Test
    void an_order_whose_emails_may_have_been_deleted_needs_none() {
        var order = ended();
        var longAgo = clock.instant().minus(Duration.ofDays(31));
        services.stubFact(
                new OrderFact(order.orderId().value(), "STOCK_OUT", null, 2, longAgo, false));
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(OUTCOME_HAS_EMAIL).holds()).isTrue();
    }

    @Test
    void a_saga_or_an_email_without_an_order() {
        var lost = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        var settled = ended();
        services.stubFact(emailsOf(lost, "PAYMENT_REQUEST"));
        services.stubFact(emailsOf(settled, "PAYMENT_REQUEST", "ORDER_CANCELED"));
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(ORDER_MATCHES_SAGA).detail())
                .isEqualTo(lost.orderId() + " does not exist, its saga is at ORDER_COMPLETED");
        assertThat(check(AuditRule.EMAILED_ORDER_EXISTS).detail())
                .isEqualTo(lost.orderId() + " does not exist, but has an email");
    }

    @Test
    void a_finding_stays_while_its_order_changes() {
        var order = ended();
        services.stubFact(orderIs(order, "STOCK_OUT"));
        services.stubFact(hold(order, "HELD"));
        clock.advance(GRACE.plusMillis(1));
        straysFoundIn(auditCheckpointRepository.everything());

        services.stubFact(orderIs(order, "STOCK_OUT"));

        assertThat(straysFoundIn(auditCheckpointRepository.everything()))
                .containsExactly(order.orderId().value());
    }

    @Test
    void a_recent_change_is_ignored() {
        var order = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        clock.advance(GRACE.plusMillis(1));
        services.stubFact(orderIs(order, "TIMEOUT"));
        services.stubFact(hold(order, "COMMITTED"));

        assertThat(audit(5_000)).allMatch(Check::holds);
    }

    @Test
    void a_change_between_two_readings_is_ignored() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var fact = orderIs(order, "PREPARING");
        services.stubFact(fact);
        services.stubFact(emailsOf(order, "ORDER_PAID"));
        clock.advance(GRACE.plusMillis(1));
        // The first reading has the order before its cancellation, and the stock after it.
        services.beforeResponse(path -> {
            if (path.contains("/audit/orders?ids=")) {
                services.stubFact(orderIs(order, "CANCELLED"));
            }
        });

        assertThat(audit(5_000)).allMatch(Check::holds);
    }

    @Test
    void a_service_that_does_not_respond_fails_only_the_checks_that_need_it() {
        var order = ended();
        services.stubFact(orderIs(order, "STOCK_OUT"));
        services.stubFact(redemption(order));
        services.dies("/products/audit/live-holds");
        services.dies("/products/audit/checks");
        clock.advance(GRACE.plusMillis(1));

        var checks = audit(5_000);

        assertThat(checks)
                .filteredOn(check -> check.detail().startsWith("no response"))
                .extracting(Check::ruleId)
                .containsExactly(
                        AuditRule.PRODUCT_SERVICE_RESPONDS,
                        ENDED_ORDER_HAS_NO_STOCK,
                        PAYABLE_ORDER_HAS_STOCK,
                        PAID_ORDER_HAS_STOCK,
                        COMMITTED_STOCK_IS_PAID,
                        ORDER_MATCHES_HOLD);
        assertThat(find(checks, ORDER_MATCHES_SAGA).holds()).isTrue();
        assertThat(find(checks, ENDED_ORDER_HAS_NO_COUPON).detail())
                .isEqualTo(order.orderId() + " has ended and uses a coupon");
    }

    @Test
    void the_checks_of_each_service_are_included() {
        var wrong = List.of(new Violation(UUID.randomUUID(), "one is wrong"));
        var ofProducts = Check.of(AuditRule.HELD_MATCHES_HOLDS, wrong);
        var ofOrders = Check.of(AuditRule.DUE_ORDER_IS_HANDLED, wrong);
        var ofCoupons = Check.of(AuditRule.COUPONS_ARE_COUNTED, wrong);
        var ofEmails = Check.of(AuditRule.EMAIL_IS_SENT_ONCE, wrong);
        services.reports("orders", ofOrders);
        services.reports("products", ofProducts);
        services.reports("coupons", ofCoupons);
        services.reports("notifications", ofEmails);

        assertThat(audit(5_000)).startsWith(ofProducts, ofOrders, ofCoupons, ofEmails);
    }

    @Test
    void many_offenders_are_counted_and_the_first_are_named() {
        for (int i = 0; i < 110; i++) {
            services.stubFact(orderIs(mall.anOrder(), "PENDING"));
        }
        clock.advance(GRACE.plusMillis(1));

        assertThat(check(ORDER_MATCHES_SAGA).detail()).endsWith("; and 10 more");
    }

    @Test
    void the_regular_run_finds_what_has_changed_among_many_changes_and_reads_nothing_else() {
        straysFoundIn(auditCheckpointRepository.everything());
        var unchanged = strayHold();
        var changed = strayHold();
        services.haveChanged(
                Stream.concat(Stream.of(changed), Stream.generate(UUID::randomUUID).limit(350))
                        .toList());

        assertThat(straysFoundIn(auditCheckpointRepository.changes())).containsExactly(changed);
        assertThat(straysFoundIn(auditCheckpointRepository.everything()))
                .containsExactlyInAnyOrder(changed, unchanged);
    }

    @Test
    void a_finding_stays_until_a_run_has_seen_it_fixed() {
        var id = strayHold();
        straysFoundIn(auditCheckpointRepository.everything());
        var finding = findingAbout(id).id();

        assertThat(straysFoundIn(auditCheckpointRepository.changes())).containsExactly(id);
        services.losesHold(new OrderFact(id, "CANCELLED", null, 2, clock.instant(), false));

        assertThat(straysFoundIn(auditCheckpointRepository.changes())).isEmpty();
        assertThat(findings.unresolved()).extracting(Finding::id).doesNotContain(finding);
    }

    @Test
    void an_acknowledged_finding_is_neither_checked_nor_resolved_by_the_regular_run() {
        var id = strayHold();
        straysFoundIn(auditCheckpointRepository.everything());
        findings.acknowledge(findingAbout(id).id(), "It was a test order.", "an operator");

        assertThat(straysFoundIn(auditCheckpointRepository.changes())).isEmpty();
        assertThat(findingAbout(id).acknowledgement()).isNotNull();
    }

    @Test
    void the_same_changes_are_checked_again_if_a_service_did_not_respond() {
        straysFoundIn(auditCheckpointRepository.everything());
        var since = clock.instant().minus(AuditCheckpointRepository.OVERLAP);
        clock.advance(Duration.ofSeconds(1));
        services.dies("/products/audit/live-holds");
        services.haveChanged(List.of(strayHold()));

        straysFoundIn(auditCheckpointRepository.changes());

        assertThat(auditCheckpointRepository.changes())
                .isInstanceOfSatisfying(
                        AuditScope.Changes.class,
                        scope -> assertThat(scope.since()).isEqualTo(since));
    }

    @Test
    void everything_is_checked_while_a_rule_has_more_violations_than_it_names() {
        straysFoundIn(auditCheckpointRepository.everything());

        auditCheckpointRepository.advance(
                auditCheckpointRepository.changes(),
                List.of(
                        Check.of(
                                ORDER_MATCHES_SAGA,
                                List.of(new Violation(UUID.randomUUID(), "one is wrong")),
                                2)));

        assertThat(auditCheckpointRepository.changes()).isInstanceOf(AuditScope.Everything.class);
    }

    @Test
    void after_a_data_loss_a_paid_order_is_named_although_staff_keep_changing_it() {
        var order = ended();
        var id = order.orderId().value();
        services.stubFact(
                ReadModelRule.SHIPMENTS.readModel(),
                new ReadModelAudit.Items(id, Set.of("SENT"), null, null));
        services.beforeResponse(_ -> {
            clock.advance(Duration.ofMillis(1));
            services.stubFact(orderIs(order, "PREPARING"));
            services.stubFact(
                    ReadModelRule.SHIPMENTS.source(),
                    new ReadModelAudit.Items(id, Set.of("IN_SHOP"), null, clock.instant()));
        });
        var loss = new NoticedDataLoss("order-service", clock.instant());

        var usual = audit(5_000);
        var strict =
                shopAudit()
                        .run(
                                "Bearer of an operator",
                                auditCheckpointRepository.everythingAfter(Set.of(loss)));

        for (var rule : List.of(AuditRule.ORDER_MATCHES_SAGA, AuditRule.SHIPMENT_IS_IN_SYNC)) {
            assertThat(find(usual, rule).holds()).isTrue();
            assertThat(find(strict, rule).detail()).contains(id.toString());
        }
    }

    // Helpers.

    private OrderPlaced ended() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        mall.reply(rejected(order, CancelReason.STOCK_OUT));
        mall.awaitOutcome(order, OrderCanceled.class);
        return order;
    }

    private OrderFact orderIs(OrderPlaced order, String status) {
        return new OrderFact(order.orderId().value(), status, null, 2, clock.instant(), false);
    }

    private LiveHold hold(OrderPlaced order, String state) {
        return new LiveHold(order.orderId().value(), state, 2, clock.instant());
    }

    private OrderEmails emailsOf(OrderPlaced order, String... kinds) {
        return new OrderEmails(order.orderId().value(), Set.of(kinds), clock.instant());
    }

    private LiveRedemption redemption(OrderPlaced order) {
        return new LiveRedemption(order.orderId().value(), clock.instant());
    }

    private Check check(AuditRule rule) {
        return find(audit(5_000), rule);
    }

    private static Check find(List<Check> checks, AuditRule rule) {
        return checks.stream().filter(check -> check.ruleId() == rule).findFirst().orElseThrow();
    }

    private List<Check> audit(int pageSize) {
        return shopAudit()
                .run("Bearer of an operator", auditCheckpointRepository.everything(), pageSize);
    }

    /// Runs and stores an audit, and returns the orders that have ended and hold stock.
    private List<UUID> straysFoundIn(AuditScope scope) {
        var checks = shopAudit().run("Bearer of an operator", scope);
        findings.record(scope, checks);
        auditCheckpointRepository.advance(scope, checks);
        return Stream.ofNullable(find(checks, ENDED_ORDER_HAS_NO_STOCK).offenders())
                .flatMap(it -> it.violations().stream())
                .map(Violation::subject)
                .toList();
    }

    private Finding findingAbout(UUID id) {
        return findings.unresolved().stream()
                .filter(it -> it.subject().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private List<Check> scheduledRun() {
        return shopAudit()
                .runInBackground(
                        () -> "Bearer of the auditor",
                        auditCheckpointRepository.everything(),
                        AuditKind.SCHEDULED,
                        _ -> {});
    }

    private ShopAudit shopAudit() {
        return new ShopAudit(services.clients(), sagas, clock);
    }

    /// A hold of an order that does not exist, which breaks a rule.
    private UUID strayHold() {
        var id = UUID.randomUUID();
        services.stubFact(new LiveHold(id, "HELD", 2, clock.instant().minusSeconds(60)));
        return id;
    }
}
