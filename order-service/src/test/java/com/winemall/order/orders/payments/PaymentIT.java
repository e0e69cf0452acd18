package com.winemall.order.orders.payments;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Concurrently.inBackground;
import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.order.Shop.TOTAL;
import static com.winemall.order.Shop.WINDOW;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.audit.AuditRule;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Saga;
import com.winemall.order.Shop;
import com.winemall.order.ShortenedTimeouts;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderWatcherRegistry;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.order.providers.InMemoryPaymentProvider.Books;
import com.winemall.starter.messaging.outbox.ResendWatermark;
import com.winemall.test.LockWaits;
import com.winemall.test.TestClock;
import io.github.resilience4j.bulkhead.BulkheadConfig;
import io.github.resilience4j.bulkhead.BulkheadRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@OrderServiceTest
class PaymentIT {

    private final JdbcClient jdbc;
    private final InMemoryPaymentProvider provider;
    private final ShortenedTimeouts timeouts;
    @AutoClose private final Shop shop;
    private final Saga saga;
    private final Client customer;

    PaymentIT(
            JdbcClient jdbc,
            InMemoryPaymentProvider provider,
            ShortenedTimeouts timeouts,
            @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.provider = provider;
        this.timeouts = timeouts;
        this.shop = new Shop(port);
        this.saga = shop.saga;
        this.customer = shop.customer;
    }

    @AfterEach
    void restore_the_provider() {
        provider.down(false);
        provider.setUp(true);
    }

    // Successful payments.

    @Test
    void a_payment_that_gets_no_permit_keeps_its_order_beyond_the_deadline(
            @Autowired BulkheadRegistry bulkheads) {
        var order = shop.paymentRequested();
        var bulkhead = bulkheads.bulkhead("payments");
        var config = bulkhead.getBulkheadConfig();
        bulkhead.changeConfig(
                BulkheadConfig.custom()
                        .maxConcurrentCalls(0)
                        .maxWaitDuration(Duration.ofMillis(50))
                        .build());
        try {
            assertThat(customer.pay(order, "tok_ok").expect(503).text("code"))
                    .isEqualTo("SERVICE_UNAVAILABLE");
            assertThat(customer.get("/api/orders/" + order).text("status")).isEqualTo("NOTPAYED");
        } finally {
            bulkhead.changeConfig(config);
        }

        TestClock.RUNNING.advance(WINDOW);
        shop.pay(order);

        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(IntentStatus.CAPTURED, 1, TOTAL, TOTAL, 0));
    }

    @Test
    void a_payment_holds_no_permit_while_it_waits_for_its_capture(
            @Autowired BulkheadRegistry bulkheads) {
        var permits = bulkheads.bulkhead("payments").getMetrics();
        int all = permits.getMaxAllowedConcurrentCalls();
        var order = shop.paymentRequested();

        var response = shop.startPaying(order, customer);

        await().until(() -> permits.getAvailableConcurrentCalls() == all);
        saga.commitStock(order);
        response.join().expect(200);
        assertThat(permits.getAvailableConcurrentCalls()).isEqualTo(all);
    }

    /// Fails if a new index covers a column that these steps change (ADR 6).
    @Test
    void the_steps_between_the_start_and_the_capture_are_hot_updates(
            @Autowired OrderChangeService orderChanges,
            @Autowired TransactionOperations transactions) {
        var order = shop.paymentRequested();
        var committed = new OrderStockCommitted(order, 5, customer.id());

        transactions.executeWithoutResult(transaction -> {
            transaction.setRollbackOnly();
            var payment =
                    orderChanges
                            .change(
                                    order,
                                    it ->
                                            it.payment()
                                                    .start(new PaymentToken("tok_ok"))
                                                    .orElseThrow())
                            .orElseThrow();
            long before = samePageUpdatesWithIndexEntries();

            orderChanges.change(
                    order, it -> it.payment().applyResponse(payment, new Authorized("pay_1")));
            orderChanges.changeAll(Set.of(order), batch -> batch.get(order).apply(committed));

            assertThat(payment(order)).isEqualTo("CAPTURING");
            assertThat(samePageUpdatesWithIndexEntries()).isEqualTo(before);
        });
    }

    @Test
    void a_payment_step_scans_no_table_however_small(
            @Autowired OrderChangeService orderChanges,
            @Autowired TransactionOperations transactions) {
        var order = shop.paymentRequested();

        transactions.executeWithoutResult(transaction -> {
            transaction.setRollbackOnly();
            // Other statements may have cached the update's plan for this connection.
            jdbc.sql("discard plans").update();
            long before = sequentialScans();

            orderChanges.change(order, it -> it.payment().start(new PaymentToken("tok_ok")));

            assertThat(sequentialScans()).isEqualTo(before);
        });
    }

    private long sequentialScans() {
        return jdbc.sql(
                        """
                        select sum(seq_scan) from pg_stat_xact_user_tables
                        where relname in ('customer_order', 'payment')
                        """)
                .query(Long.class)
                .single();
    }

    @Test
    void a_lock_that_has_waited_returns_the_payment_that_was_started_meanwhile(
            @Autowired OrderChangeService orderChanges,
            @Autowired OrderRepository orders,
            @Autowired TransactionOperations transactions) {
        var order = shop.paymentRequested();
        var ids = Set.of(order);
        var token = new PaymentToken("tok_ok");
        Supplier<Collection<Payment>> lockPayments =
                () -> transactions.execute(_ -> orders.lock(ids).payments().of(ids));

        var waiting =
                transactions.execute(_ -> {
                    orderChanges.change(order, it -> it.payment().start(token));
                    int holder = jdbc.sql("select pg_backend_pid()").query(Integer.class).single();
                    var payments = inBackground(lockPayments::get);
                    await().until(() -> LockWaits.existFor(jdbc, holder));
                    return payments;
                });

        assertThat(waiting.join()).extracting(Payment::orderId).containsExactly(order);
        // Ends the attempt, which the payment job would resume during another test.
        var payment = waiting.join().iterator().next();
        orderChanges.change(order, it -> it.payment().applyResponse(payment, new Declined("no")));
    }

    private long samePageUpdatesWithIndexEntries() {
        return jdbc.sql(
                        """
                        select sum(n_tup_upd - n_tup_hot_upd - n_tup_newpage_upd) from pg_stat_xact_user_tables
                        where relname in ('customer_order', 'payment')
                        """)
                .query(Long.class)
                .single();
    }

    @Test
    void a_total_above_the_one_that_was_shown_is_rejected() {
        var path = "/api/orders/" + shop.paymentRequested();

        customer.post(
                        path + "/payment",
                        "{\"method\":\"CARD\",\"token\":\"tok_ok\",\"expectedTotal\":%d}"
                                .formatted(TOTAL - 1))
                .assertProblem(409, "TOTAL_INCREASED");

        assertThat(customer.get(path).text("status")).isEqualTo("NOTPAYED");
    }

    @Test
    void money_is_captured_only_after_the_stock_is_committed() {
        var order = shop.paymentRequested();
        var response = shop.startPaying(order, customer);
        var authorized = saga.await(order, PaymentAuthorized.class);
        assertThat(provider.booksOf(order).status()).isEqualTo(IntentStatus.AUTHORIZED);
        assertThat(authorized.version()).isGreaterThan(2);

        saga.commitStock(order);

        response.join().expect(200);
        assertThat(response.join().text("status")).isEqualTo("PREPARING");
        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(IntentStatus.CAPTURED, 1, TOTAL, TOTAL, 0));
        var paid = saga.await(order, OrderPaid.class);
        assertThat(paid.units()).isEqualTo(3);
        assertThat(paid.total()).isEqualTo(TOTAL);
        assertThat(paid.purchase().lines()).extracting(PricedLine::quantity).containsExactly(2, 1);
        assertThat(paid.version()).isGreaterThan(authorized.version());
        assertThat(payment(order)).isEqualTo("CAPTURED");
    }

    @Test
    void a_payment_returns_202_while_the_stock_is_not_committed() {
        timeouts.shorten();
        var order = shop.paymentRequested();

        var response = customer.pay(order, "tok_ok");

        response.expect(202);
        assertThat(response.text("status")).isEqualTo("PAYING");
        saga.commitStock(order);
        customer.awaitStatus(order, "PREPARING");
        saga.send(new OrderStockCommitted(order, 6, customer.id()));
        saga.send(new OrderStockCommitted(order, 6, customer.id()));
        assertThat(provider.booksOf(order).captured()).isEqualTo(TOTAL);
    }

    @Test
    void a_late_outcome_from_before_the_payment_does_not_end_the_wait(
            @Autowired OrderRepository orders, @Autowired OrderWatcherRegistry watchers) {
        var order = shop.paymentRequested();
        var before = orders.find(order).orElseThrow();
        var response = shop.startPaying(order, customer);

        watchers.changed(List.of(before));
        saga.commitStock(order);

        response.join().expect(200);
    }

    @Test
    void a_free_order_is_paid_without_the_provider() {
        var order = shop.placed();
        saga.send(Shop.completed(order, 80_000, 0, WINDOW));
        saga.await(order, PaymentAuthorized.class);

        saga.commitStock(order);

        customer.awaitStatus(order, "PREPARING");
        assertThat(provider.callsAbout(order)).isEmpty();
        assertThat(shop.brokenChecks()).isEmpty();
        customer.post(order, "cancellation").expect(202);
        await().untilAsserted(() -> assertThat(payment(order)).isEqualTo("RETURNED"));
        assertThat(provider.callsAbout(order)).isEmpty();
    }

    @Test
    void a_payment_that_needs_another_step_is_paid_after_it() {
        var order = shop.paymentRequested();

        var response = customer.pay(order, "tok_action");

        response.assertProblem(402, "PAYMENT_ACTION_REQUIRED");
        assertThat(response.text("url")).isEqualTo("https://pay.test/3ds");
        assertThat(status(order)).isEqualTo("NOTPAYED");
        shop.pay(order);
    }

    // The provider's webhooks.

    @Test
    void a_payment_whose_browser_never_came_back_is_confirmed() {
        var order = shop.paymentRequested();

        shop.webhook("good", order + " pay_1").expect(204);
        saga.await(order, PaymentAuthorized.class);
        var late = customer.pay(order, "pay_1");
        saga.commitStock(order);

        assertThat(late.code()).isEqualTo("NOT_PAYABLE");
        customer.awaitStatus(order, "PREPARING");
        shop.report(order + " pay_1");
        shop.report(new OrderId(UUID.randomUUID()) + " pay_1");
        assertThat(provider.booksOf(order).captured()).isEqualTo(TOTAL);
        assertThat(provider.callsAbout(order)).hasSize(2);
    }

    @Test
    void a_customer_who_pays_at_the_bank_and_never_returns_gets_the_order() {
        var order = paidAtTheBank();

        saga.commitStock(order);

        customer.awaitStatus(order, "PREPARING");
        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(IntentStatus.CAPTURED, 1, TOTAL, TOTAL, 0));
    }

    @Test
    void money_from_the_bank_is_refunded_if_the_stock_is_gone() {
        var order = paidAtTheBank();

        saga.cancel(order, CancelReason.STOCK_LOST);

        assertThat(saga.await(order, OrderRefunded.class).amount()).isEqualTo(TOTAL);
        assertThat(provider.booksOf(order).returned()).isEqualTo(TOTAL);
    }

    private OrderId paidAtTheBank() {
        var order = shop.paymentRequested();
        customer.pay(order, "tok_action").expect(402);
        provider.chargeLate(order, TOTAL);
        shop.webhook("good", order + " pay_1").expect(204);
        saga.await(order, PaymentAuthorized.class);
        return order;
    }

    @Test
    void the_provider_is_not_queried_about_the_approval_of_an_order_that_is_paid() {
        var order = shop.pay(shop.paymentRequested());
        provider.down(true);
        try {
            shop.webhook("good", order + " pay_1").expect(204);
        } finally {
            provider.down(false);
        }
    }

    /// A window that does not wait for our confirmation, and a browser that never came back.
    @Test
    void a_charge_that_we_never_confirmed_is_refunded_when_its_order_has_ended() {
        var order = shop.paymentRequested();
        customer.post(order, "cancellation");
        provider.chargeLate(order, TOTAL);

        shop.report(order + " pay_1");

        var refunded = saga.await(order, OrderRefunded.class);
        assertThat(refunded.amount()).isEqualTo(TOTAL);
        assertThat(provider.booksOf(order).status()).isEqualTo(IntentStatus.RETURNED);
    }

    @ParameterizedTest
    @CsvSource({"KRW, true", "EUR, false"})
    void a_test_payment_or_another_currency_pays_no_order_and_is_refunded(
            String currency, boolean test) {
        var order = shop.paymentRequested();
        customer.pay(order, "tok_declined");
        provider.paysIn(order, new PaymentMode(currency, test));
        provider.chargeLate(order, TOTAL);

        var rejected = customer.pay(order, "pay_1");

        assertThat(rejected.code()).isEqualTo("PAYMENT_DECLINED");
        assertThat(rejected.has("noMoneyMoved")).isFalse();
        assertThat(status(order)).isEqualTo("NOTPAYED");
        customer.post(order, "cancellation");
        saga.await(order, OrderRefunded.class);
        assertThat(provider.booksOf(order).status()).isEqualTo(IntentStatus.RETURNED);
    }

    @Test
    void a_forged_webhook_changes_nothing() {
        var order = shop.paymentRequested();

        shop.webhook("forged", order + " pay_1").expect(401);

        assertThat(status(order)).isEqualTo("NOTPAYED");
        assertThat(provider.callsAbout(order)).isEmpty();
    }

    // Errors of the provider.

    @Test
    void after_a_declined_card_another_one_can_pay() {
        var order = shop.paymentRequested();

        var declined = customer.pay(order, "tok_declined");

        declined.assertProblem(402, "PAYMENT_DECLINED");
        assertThat(declined.at("/noMoneyMoved").asBoolean()).isTrue();
        assertThat(status(order)).isEqualTo("NOTPAYED");
        shop.pay(order);
        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(IntentStatus.CAPTURED, 2, TOTAL, TOTAL, 0));
    }

    @Test
    void while_the_provider_is_down_the_order_stays_payable() {
        var order = shop.paymentRequested();

        var unavailable = customer.pay(order, "tok_unavailable");

        unavailable.assertProblem(503, "PAYMENT_UNAVAILABLE");
        assertThat(unavailable.body().toString()).doesNotContainIgnoringCase("money");
        assertThat(status(order)).isEqualTo("NOTPAYED");
        shop.pay(order);
    }

    @Test
    void a_rate_limited_payment_is_to_be_retried_and_keeps_its_order_while_others_queue() {
        var order = shop.paymentRequested();

        var busy = customer.pay(order, "tok_rate_limited");

        busy.assertProblem(503, "SERVICE_UNAVAILABLE");
        assertThat(busy.at("/behindOtherPayments").asBoolean()).isTrue();
        TestClock.RUNNING.advance(WINDOW.plusMinutes(2));
        customer.pay(shop.paymentRequested(), "tok_rate_limited").expect(503);
        customer.post(order, "payment-sessions", "{\"opensWindow\":true}").expect(201);
        TestClock.RUNNING.advance(Duration.ofMinutes(2));
        shop.pay(order);
    }

    @Test
    void a_shop_without_a_provider_takes_no_payment() {
        var order = shop.paymentRequested();
        provider.setUp(false);

        customer.post(order, "payment-sessions").assertProblem(409, "PAYMENTS_NOT_SET_UP");
        customer.pay(order, "tok_ok").assertProblem(409, "PAYMENTS_NOT_SET_UP");

        assertThat(status(order)).isEqualTo("NOTPAYED");
        assertThat(provider.callsAbout(order)).isEmpty();
    }

    @Test
    void the_checklist_learns_that_a_webhook_has_arrived() {
        shop.report(shop.paymentRequested());

        assertThat(shop.admin.get("/api/opening/payments").at("/webhookReceived").asBoolean())
                .isTrue();
    }

    // Deadlines.

    @Test
    void a_late_payment_is_rejected_before_money_moves() {
        var order = shop.timedOut();

        var late = customer.pay(order, "tok_ok");

        late.assertProblem(410, "PAYMENT_WINDOW_CLOSED");
        assertThat(provider.callsAbout(order)).isEmpty();
    }

    @Test
    void either_the_payment_or_the_deadline_wins() {
        int count = 300;
        var placed = atOnce(count, _ -> shop.placed());
        var due = TestClock.now().plus(WINDOW);
        placed.forEach(order -> saga.send(Shop.completed(order, Shop.DISCOUNT, 0, timeUntil(due))));
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(countOf("NOTPAYED")).isEqualTo(count));
        // The rest of the time lets all threads start.
        TestClock.RUNNING.advanceTo(due.minusMillis(500));

        IntFunction<Integer> payment =
                i -> {
                    // From 20 ms before the deadline to 20 ms after it.
                    LockSupport.parkNanos(timeUntil(due.plusMillis(i % 41 - 20)).toNanos());
                    return customer.pay(placed.get(i), "tok_ok").status();
                };
        var statuses = inBackground(() -> atOnce(count, payment));
        commitStockUntilDone(statuses, placed);

        // Requests may get 503 from a busy database; the orders continue all the same.
        assertThat(statuses.join()).isSubsetOf(200, 202, 410, 503);
        for (var order : placed) {
            var expected = status(order).equals("PREPARING") ? TOTAL : 0;
            assertThat(provider.booksOf(order).captured()).as("%s", order).isEqualTo(expected);
            if (expected == 0) {
                assertThat(provider.booksOf(order).authorized()).isZero();
            }
        }
    }

    private static Duration timeUntil(Instant time) {
        return Duration.between(TestClock.now(), time);
    }

    // Concurrent requests.

    @Test
    void many_simultaneous_payments_charge_once() {
        timeouts.shorten();
        var order = shop.paymentRequested();

        // In two of the provider's windows.
        var responses = atOnce(20, i -> customer.pay(order, "pay_" + i % 2));

        assertThat(responses.stream().filter(response -> response.status() == 202)).hasSize(1);
        assertThat(responses.stream().filter(response -> response.status() != 202))
                .allMatch(response -> response.status() == 409)
                .allMatch(response -> response.code().equals("NOT_PAYABLE"));
        assertThat(provider.callsAbout(order)).hasSize(1);
    }

    @Test
    void either_the_payment_or_the_cancellation_wins() {
        timeouts.shorten();
        List<CompletableFuture<?>> races = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            var order = shop.paymentRequested();
            races.add(
                    CompletableFuture.runAsync(
                            () -> assertOneWins(order), Thread::startVirtualThread));
            // A payment that has won waits for the saga; the next race begins meanwhile.
            await().until(() -> !status(order).equals("NOTPAYED"));
        }
        races.forEach(CompletableFuture::join);
    }

    private void assertOneWins(OrderId order) {
        var start = new Phaser(2);
        var paying =
                inBackground(() -> {
                    start.arriveAndAwaitAdvance();
                    return customer.pay(order, "tok_ok");
                });
        var cancelling =
                inBackground(() -> {
                    start.arriveAndAwaitAdvance();
                    return customer.post(order, "cancellation", "{}");
                });

        if (cancelling.join().status() == 202) {
            paying.join().expect(409);
            assertThat(status(order)).isEqualTo("CANCELLED");
            assertThat(provider.booksOf(order).authorized()).isZero();
        } else {
            cancelling.join().expect(409);
            paying.join().expect(202);
            assertThat(status(order)).isEqualTo("PAYING");
        }
    }

    @Test
    void a_cancellation_waits_for_the_payment() {
        var order = shop.paymentRequested();
        var paying = shop.startPaying(order, customer);
        var cancelling = inBackground(() -> customer.post(order, "cancellation"));

        saga.commitStock(order);

        cancelling.join().expect(202);
        assertThat(cancelling.join().text("status")).isEqualTo("CANCELLED");
        assertThat(paying.join().status()).isIn(200, 409);
        saga.await(order, OrderRefunded.class);
        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(IntentStatus.RETURNED, 1, TOTAL, TOTAL, TOTAL));
    }

    // Releases and refunds.

    @Test
    void the_authorisation_is_released_if_the_stock_is_lost() {
        var order = shop.paymentRequested();
        var response = shop.startPaying(order, customer);

        saga.cancel(order, CancelReason.STOCK_LOST);

        response.join().expect(409);
        assertThat(status(order)).isEqualTo("CANCELLED");
        await().untilAsserted(() -> assertThat(payment(order)).isEqualTo("RETURNED"));
        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(IntentStatus.RETURNED, 1, TOTAL, 0, TOTAL));
    }

    @Test
    void a_paid_order_that_is_cancelled_is_refunded() {
        var order = shop.paid();
        provider.down(true);

        customer.post(order, "cancellation").expect(202);

        var request = saga.await(order, OrderCancelRequested.class);
        assertThat(request.reason()).isEqualTo(CancelReason.CUSTOMER_REQUEST);
        assertThat(status(order)).isEqualTo("CANCELLED");
        await().untilAsserted(() ->
                assertThat(shop.get(order, "/refunds?all=true").values("status"))
                        .containsExactly("PENDING"));
        provider.down(false);
        var refunded = saga.awaitAfterRetry(order, OrderRefunded.class);
        assertThat(refunded.amount()).isEqualTo(TOTAL);
        assertThat(provider.booksOf(order).returned()).isEqualTo(TOTAL);
        assertThat(payment(order)).isEqualTo("RETURNED");
        saga.cancel(order, CancelReason.CUSTOMER_REQUEST);
        saga.cancel(order, CancelReason.CUSTOMER_REQUEST);
        customer.post(order, "cancellation").expect(202);
        assertThat(provider.booksOf(order).returned()).isEqualTo(TOTAL);
    }

    // Crashes and outages.

    @ParameterizedTest
    @ValueSource(strings = {"tok_ok", "tok_lost_reply"})
    void a_payment_continues_after_a_crash_before_the_authorisation(String card) {
        var order = shop.paymentRequested();

        insertAbandonedPayment(order, "AUTHORIZING", card);

        saga.awaitAfterRetry(order, PaymentAuthorized.class);
        saga.commitStock(order);
        customer.awaitStatus(order, "PREPARING");
        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(IntentStatus.CAPTURED, 1, TOTAL, TOTAL, 0));
    }

    @Test
    void an_authorisation_is_resent_if_the_saga_does_not_reply() {
        timeouts.shorten();
        var order = shop.paymentRequested();
        customer.pay(order, "tok_ok").expect(202);

        TestClock.RUNNING.advanceTo(
                TestClock.now().plus(Payment.LEASE).plus(ResendWatermark.LAG_MAX));

        awaitAsTimePasses()
                .until(() ->
                        saga.received(PaymentAuthorized.class, it -> it.orderId().equals(order))
                                        .size()
                                > 1);
        saga.commitStock(order);
        customer.awaitStatus(order, "PREPARING");
    }

    @Test
    void a_capture_is_retried_once_the_provider_is_back() {
        var order = shop.paymentRequested();
        var response = shop.startPaying(order, customer);
        provider.down(true);
        saga.commitStock(order);
        await().untilAsserted(() -> assertThat(payment(order)).isEqualTo("CAPTURING"));
        awaitAsTimePasses().untilAsserted(() -> assertThat(failures(order)).isGreaterThan(2));

        provider.down(false);

        awaitAsTimePasses().until(() -> status(order), "PREPARING"::equals);
        assertThat(response.join().status()).isIn(200, 202);
        assertThat(provider.booksOf(order).captured()).isEqualTo(TOTAL);
    }

    // The provider's ledger.

    @Test
    void differences_from_the_providers_ledger_are_found() {
        shop.paid();
        assertThat(shop.brokenChecks()).isEmpty();
        var unknown = new Charge(new OrderId(UUID.randomUUID()), 100, 1, null);
        provider.authorize(unknown, new PaymentToken("tok_ok"));
        var cheated = shop.paid();
        jdbc.sql("update payment set amount = 1 where order_id = :id")
                .param("id", cheated.value())
                .update();

        var broken = shop.brokenChecks();

        assertThat(broken).hasSize(2);
        assertThat(broken.get(0))
                .contains(AuditRule.PAYMENT_MATCHES_TOTAL.name(), cheated.toString());
        assertThat(broken.get(1))
                .contains(AuditRule.PAYMENT_MATCHES_PROVIDER.name(), unknown.orderId().toString());
        provider.voidAuthorization(unknown);
        jdbc.sql("update payment set amount = :total where order_id = :id")
                .param("total", TOTAL)
                .param("id", cheated.value())
                .update();
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void payments_from_before_the_shop_went_live_are_left_out() {
        var order = shop.paid();
        jdbc.sql("update payment set test = true where order_id = :id")
                .param("id", order.value())
                .update();
        provider.remove(order);
        TestClock.RUNNING.advance(AuditRule.PAYMENT_MATCHES_PROVIDER.grace());

        assertThat(shop.brokenChecks()).isEmpty();
        assertThat(differences()).doesNotContain(order.toString());
        customer.post(order, "cancellation");
        await().untilAsserted(() -> assertThat(payment(order)).isEqualTo("RETURNED"));
        assertThat(provider.callsAbout(order)).hasSize(2);
    }

    @Test
    void differences_are_listed_until_they_are_resolved() {
        var unknown = new Charge(new OrderId(UUID.randomUUID()), 100, 1, null);
        provider.authorize(unknown, new PaymentToken("tok_ok"));

        assertThat(differences()).contains(unknown.orderId() + " UNKNOWN_HERE");

        provider.voidAuthorization(unknown);
        assertThat(differences()).doesNotContain(unknown.orderId().toString());
        customer.get("/api/payments/differences").expect(403);
    }

    /// As the next nightly comparison finds them.
    private String differences() {
        TestClock.RUNNING.advance(Duration.ofDays(1));
        var support = shop.newStaff("SUPPORT");
        return support.get("/api/payments/differences?size=100")
                .at("/content")
                .valueStream()
                .map(it -> it.get("orderId").asString() + " " + it.get("kind").asString())
                .collect(Collectors.joining(", "));
    }

    // Delivery.

    @Test
    void a_paid_order_is_sent_and_arrives() {
        var order = shop.paid();
        var shipment = "{\"carrier\":\"Korea Post\",\"trackingNumber\":\"KP 1\"}";
        customer.post(order, "shipment", shipment).expect(403);
        assertThat(shop.admin.post(order, "delivery", "{}").code()).isEqualTo("WRONG_STATUS");
        shop.admin.post(order, "shipment", "{}").expect(400);

        var shipped = shop.admin.post(order, "shipment", shipment);
        var cancelled = customer.post(order, "cancellation");
        var delivered = shop.admin.post(order, "delivery");

        shipped.expect(200);
        assertThat(shipped.text("status")).isEqualTo("SHIPPING");
        cancelled.assertProblem(409, "NOT_CANCELLABLE");
        assertThat(cancelled.number("status")).isEqualTo(409);
        assertThat(delivered.text("status")).isEqualTo("DELIVERED");
        var event = saga.await(order, OrderShipped.class);
        assertThat(event.carrier()).isEqualTo("Korea Post");
        saga.await(order, OrderDelivered.class);
    }

    // Invalid requests.

    @Test
    void an_invalid_payment_changes_nothing() {
        var order = shop.paymentRequested();
        for (var invalid :
                List.of(
                        "{}",
                        "{\"method\":\"CARD\"}",
                        "{\"token\":\"tok_ok\"}",
                        "{\"method\":\"CASH\",\"token\":\"tok_ok\"}",
                        "{\"method\":\"CARD\",\"token\":\" \"}",
                        "{\"method\":\"CARD\",\"token\":\"" + "x".repeat(2001) + "\"}",
                        "{\"method\":0,\"token\":\"tok_ok\"}",
                        "garbage",
                        "[]")) {
            assertThat(customer.post(order, "payment", invalid).status())
                    .as(invalid)
                    .isEqualTo(400);
        }
        var stranger = shop.newCustomer();
        stranger.pay(order, "tok_ok").expect(404);
        shop.admin.pay(order, "tok_ok").expect(404);
        customer.pay(new OrderId(UUID.randomUUID()), "tok_ok").expect(404);
        assertThat(status(order)).isEqualTo("NOTPAYED");
        assertThat(provider.callsAbout(order)).isEmpty();
    }

    @Test
    void a_pending_order_cannot_be_paid() {
        var order = shop.placed();

        var response = customer.pay(order, "tok_ok");

        response.assertProblem(409, "NOT_PAYABLE");
    }

    // Helpers.

    /// The rows of a payment whose instance has crashed.
    private void insertAbandonedPayment(OrderId order, String status, String card) {
        jdbc.sql(
                        """
                        with paying as (
                            update customer_order
                            set status = 'PAYING', due_at = null, version = version + 1
                            where id = :id
                            returning id, total, payment_due_at)
                        insert into payment (
                            order_id, amount, status, attempt, token, authorize_until, due_at,
                            updated_at)
                        select id, total, :status, 1, :card, payment_due_at, :now, :now
                        from paying
                        """)
                .param("id", order.value())
                .param("status", status)
                .param("card", card)
                .param("now", utc(TestClock.now()))
                .update();
    }

    private String status(OrderId order) {
        return jdbc.sql("select status from customer_order where id = :id")
                .param("id", order.value())
                .query(String.class)
                .single();
    }

    private String payment(OrderId order) {
        return jdbc.sql("select status from payment where order_id = :id")
                .param("id", order.value())
                .query(String.class)
                .optional()
                .orElse("none");
    }

    private int failures(OrderId order) {
        return jdbc.sql("select failures from payment where order_id = :id")
                .param("id", order.value())
                .query(Integer.class)
                .single();
    }

    private long countOf(String status) {
        return jdbc.sql(
                        """
                        select count(*)
                        from customer_order
                        where customer_id = :customer and status = :status
                        """)
                .params(Map.of("customer", customer.id().value(), "status", status))
                .query(Long.class)
                .single();
    }

    /// Commits the stock of each order as soon as its money is authorised.
    private void commitStockUntilDone(CompletableFuture<?> paying, List<OrderId> orders) {
        Set<OrderId> waiting = new HashSet<>(orders);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> {
                    saga.received(PaymentAuthorized.class, it -> waiting.remove(it.orderId()))
                            .forEach(it -> saga.commitStock(it.orderId()));
                    return paying.isDone()
                            && countOf("PREPARING") + countOf("TIMEOUT") == orders.size();
                });
    }
}
