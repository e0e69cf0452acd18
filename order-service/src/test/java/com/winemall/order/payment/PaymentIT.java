package com.winemall.order.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Topics;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.core.Charge;
import com.winemall.order.core.PaymentMode;
import com.winemall.order.core.PaymentProvider.Money;
import com.winemall.order.core.PaymentToken;
import com.winemall.order.ordering.OrderWatchers;
import com.winemall.order.ordering.Orders;
import com.winemall.order.payment.RememberingProvider.Books;
import com.winemall.order.payment.reconciliation.Reconciliation;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@OrderServiceTest
class PaymentIT {

    private static final long TOTAL = 55_000;
    private static final ProductId WINE = new ProductId(UUID.randomUUID());
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration FAR = Duration.ofMinutes(5);

    private final JdbcClient jdbc;
    private final RememberingProvider provider;
    private final Orders orders;
    private final OrderWatchers watchers;
    private final Reconciliation reconciliation;
    private final RestTestClient http;
    private final TestTopic<OrderEvent> events = TestTopic.open(Topics.ORDER_EVENTS);
    private final TestTopic<OrderOutcome> outcomes = TestTopic.open(Topics.ORDER_OUTCOMES);
    private final CustomerId customer = new CustomerId(UUID.randomUUID());
    private final String token = TestTokens.customer(customer);
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    PaymentIT(
            JdbcClient jdbc,
            RememberingProvider provider,
            Orders orders,
            OrderWatchers watchers,
            Reconciliation reconciliation,
            @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.provider = provider;
        this.orders = orders;
        this.watchers = watchers;
        this.reconciliation = reconciliation;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
    }

    @AfterEach
    void close() {
        provider.down(false);

        threads.close();
        events.close();
        outcomes.close();
    }

    // Successful payments.

    @Test
    void money_is_captured_only_after_the_stock_is_committed() {
        var order = accepted();
        var answer = payInBackground(order, "tok_ok");
        var authorized = events.await(it -> isAbout(it, order, PaymentAuthorized.class));
        assertThat(provider.booksOf(order).money()).isEqualTo(Money.AUTHORIZED);
        assertThat(authorized.version()).isGreaterThan(2);

        outcomes.send(new OrderStockCommitted(order, 5, customer));

        assertThat(answer.join().status()).isEqualTo(200);
        assertThat(answer.join().text("status")).isEqualTo("PREPARING");
        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(Money.CAPTURED, 1, TOTAL, TOTAL, 0));
        var paid = (OrderPaid) events.await(it -> isAbout(it, order, OrderPaid.class));
        assertThat(paid.units()).isEqualTo(2);
        assertThat(paid.total()).isEqualTo(TOTAL);
        assertThat(Objects.requireNonNull(paid.purchase()).lines())
                .extracting(PricedLine::quantity)
                .containsExactly(2);
        assertThat(paid.version()).isGreaterThan(authorized.version());
        assertThat(payment(order)).isEqualTo("CAPTURED");
    }

    @Test
    void a_payment_is_answered_202_while_the_stock_is_not_committed() {
        var order = accepted();

        var answer = pay(order, "tok_ok");

        assertThat(answer.status()).isEqualTo(202);
        assertThat(answer.text("status")).isEqualTo("PAYING");
        outcomes.send(new OrderStockCommitted(order, 5, customer));
        await().untilAsserted(() -> assertThat(status(order)).isEqualTo("PREPARING"));
        outcomes.send(new OrderStockCommitted(order, 6, customer));
        outcomes.send(new OrderStockCommitted(order, 6, customer));
        assertThat(provider.booksOf(order).captured()).isEqualTo(TOTAL);
    }

    @Test
    void a_late_outcome_from_before_the_payment_does_not_end_the_wait() {
        var order = accepted();
        var before = orders.find(order).orElseThrow();
        var answer = payInBackground(order, "tok_ok");
        events.await(it -> isAbout(it, order, PaymentAuthorized.class));

        watchers.changed(before);
        outcomes.send(new OrderStockCommitted(order, 5, customer));

        assertThat(answer.join().status()).isEqualTo(200);
    }

    @Test
    void a_free_order_is_paid_without_the_provider() {
        var order = place();
        outcomes.send(completed(order, 0, Instant.now().plus(FAR)));
        events.await(it -> isAbout(it, order, PaymentAuthorized.class));

        outcomes.send(new OrderStockCommitted(order, 5, customer));

        await().untilAsserted(() -> assertThat(status(order)).isEqualTo("PREPARING"));
        assertThat(provider.callsAbout(order)).isEmpty();
        assertThat(brokenChecks()).isEmpty();
        assertThat(post(order, "cancellation", token, "{}").status()).isEqualTo(202);
        await().untilAsserted(() -> assertThat(payment(order)).isEqualTo("RETURNED"));
        assertThat(provider.callsAbout(order)).isEmpty();
    }

    @Test
    void a_payment_that_needs_another_step_is_paid_after_it() {
        var order = accepted();

        var answer = pay(order, "tok_action");

        assertThat(answer.status()).isEqualTo(402);
        assertThat(answer.text("code")).isEqualTo("PAYMENT_ACTION_REQUIRED");
        assertThat(answer.text("url")).isEqualTo("https://pay.test/3ds");
        assertThat(status(order)).isEqualTo("NOTPAYED");
        paidInTheEnd(order, payInBackground(order, "tok_ok"));
    }

    // The provider's webhooks.

    @Test
    void a_payment_whose_browser_never_came_back_is_confirmed() {
        var order = accepted();

        var reported =
                CompletableFuture.supplyAsync(() -> report("good", order + " pay_1"), threads);
        events.await(it -> isAbout(it, order, PaymentAuthorized.class));
        var late = pay(order, "pay_1");
        outcomes.send(new OrderStockCommitted(order, 5, customer));

        assertThat(reported.join()).isEqualTo(204);
        assertThat(late.text("code")).isEqualTo("NOT_PAYABLE");
        await().untilAsserted(() -> assertThat(status(order)).isEqualTo("PREPARING"));
        assertThat(report("good", order + " pay_1")).isEqualTo(204);
        assertThat(report("good", new OrderId(UUID.randomUUID()) + " pay_1")).isEqualTo(204);
        assertThat(provider.booksOf(order).captured()).isEqualTo(TOTAL);
        assertThat(provider.callsAbout(order)).hasSize(2);
    }

    /// A window that does not wait for our confirmation, and a browser that never came back.
    @Test
    void a_charge_that_we_never_confirmed_is_refunded_when_its_order_has_ended() {
        var order = accepted();
        post(order, "cancellation", token, "{}");
        provider.chargeLate(order, TOTAL);

        assertThat(report("good", order + " pay_1")).isEqualTo(204);

        var refunded = (OrderRefunded) events.await(it -> isAbout(it, order, OrderRefunded.class));
        assertThat(refunded.amount()).isEqualTo(TOTAL);
        assertThat(provider.booksOf(order).money()).isEqualTo(Money.RETURNED);
    }

    @ParameterizedTest
    @CsvSource({"KRW, true", "EUR, false"})
    void a_test_payment_or_another_currency_pays_no_order_and_goes_back(
            String currency, boolean test) {
        var order = accepted();
        pay(order, "tok_declined");
        provider.paysIn(order, new PaymentMode(currency, test));
        provider.chargeLate(order, TOTAL);

        var refused = pay(order, "pay_1");

        assertThat(refused.text("code")).isEqualTo("PAYMENT_DECLINED");
        assertThat(refused.body().has("noMoneyMoved")).isFalse();
        assertThat(status(order)).isEqualTo("NOTPAYED");
        post(order, "cancellation", token, "{}");
        events.await(it -> isAbout(it, order, OrderRefunded.class));
        assertThat(provider.booksOf(order).money()).isEqualTo(Money.RETURNED);
    }

    @Test
    void a_forged_webhook_changes_nothing() {
        var order = accepted();

        assertThat(report("forged", order + " pay_1")).isEqualTo(401);

        assertThat(status(order)).isEqualTo("NOTPAYED");
        assertThat(provider.callsAbout(order)).isEmpty();
    }

    // Errors of the provider.

    @Test
    void after_a_declined_card_another_one_can_pay() {
        var order = accepted();

        var declined = pay(order, "tok_declined");

        assertThat(declined.status()).isEqualTo(402);
        assertThat(declined.text("code")).isEqualTo("PAYMENT_DECLINED");
        assertThat(declined.body().path("noMoneyMoved").asBoolean()).isTrue();
        assertThat(status(order)).isEqualTo("NOTPAYED");
        paidInTheEnd(order, payInBackground(order, "tok_ok"));
        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(Money.CAPTURED, 2, TOTAL, TOTAL, 0));
    }

    @Test
    void while_the_provider_is_down_the_order_stays_payable() {
        var order = accepted();

        var unavailable = pay(order, "tok_unavailable");

        assertThat(unavailable.status()).isEqualTo(503);
        assertThat(unavailable.text("code")).isEqualTo("PAYMENT_UNAVAILABLE");
        assertThat(unavailable.body().toString()).doesNotContainIgnoringCase("money");
        assertThat(status(order)).isEqualTo("NOTPAYED");
        paidInTheEnd(order, payInBackground(order, "tok_ok"));
    }

    // Deadlines.

    @Test
    void a_late_payment_is_refused_before_money_moves() {
        var order = place();
        outcomes.send(completed(order, TOTAL, Instant.now().plusMillis(200)));
        await().untilAsserted(() -> assertThat(status(order)).isEqualTo("TIMEOUT"));

        var late = pay(order, "tok_ok");

        assertThat(late.status()).isEqualTo(410);
        assertThat(late.text("code")).isEqualTo("PAYMENT_WINDOW_CLOSED");
        assertThat(provider.callsAbout(order)).isEmpty();
    }

    @Test
    void either_the_payment_or_the_deadline_wins() {
        int count = 300;
        var placed = inParallel(count, _ -> place());
        var far = Instant.now().plus(FAR);
        placed.forEach(order -> outcomes.send(completed(order, TOTAL, far)));
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(countOf("NOTPAYED")).isEqualTo(count));
        var due = Instant.now().plusSeconds(3).truncatedTo(ChronoUnit.MILLIS);
        jdbc.sql(
                        """
                        update customer_order
                        set payment_due_at = :due, due_at = :due
                        where customer_id = :customer
                        """)
                .param("due", due.atOffset(ZoneOffset.UTC))
                .param("customer", customer.value())
                .update();

        var answers =
                inParallel(
                        count,
                        i -> {
                            // From 20 ms before the deadline to 20 ms after it.
                            long at = due.toEpochMilli() - 20 + i % 41;
                            LockSupport.parkUntil(at);
                            return pay(placed.get(i), "tok_ok").status();
                        },
                        placed);

        // Requests may get 503 from a busy database; the orders continue all the same.
        assertThat(answers).isSubsetOf(200, 202, 410, 503);
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() ->
                        assertThat(countOf("PREPARING") + countOf("TIMEOUT")).isEqualTo(count));
        for (var order : placed) {
            var expected = status(order).equals("PREPARING") ? TOTAL : 0;
            assertThat(provider.booksOf(order).captured()).as("%s", order).isEqualTo(expected);
            if (expected == 0) {
                assertThat(provider.booksOf(order).authorized()).isZero();
            }
        }
    }

    // Concurrent requests.

    @Test
    void many_simultaneous_payments_charge_once() {
        var order = accepted();

        // In two of the provider's windows.
        var answers = inParallel(20, i -> pay(order, "pay_" + i % 2));

        assertThat(answers.stream().filter(answer -> answer.status() == 202)).hasSize(1);
        assertThat(answers.stream().filter(answer -> answer.status() != 202))
                .allMatch(answer -> answer.status() == 409)
                .allMatch(answer -> answer.text("code").equals("NOT_PAYABLE"));
        assertThat(provider.callsAbout(order)).hasSize(1);
    }

    @Test
    void either_the_payment_or_the_cancellation_wins() {
        for (int i = 0; i < 20; i++) {
            var order = accepted();
            var gate = new CountDownLatch(1);
            var paying =
                    CompletableFuture.supplyAsync(
                            () -> {
                                awaitGate(gate);
                                return pay(order, "tok_ok").status();
                            },
                            threads);
            var cancelling =
                    CompletableFuture.supplyAsync(
                            () -> {
                                awaitGate(gate);
                                return post(order, "cancellation", token, "{}").status();
                            },
                            threads);
            gate.countDown();

            if (cancelling.join() == 202) {
                assertThat(paying.join()).isEqualTo(409);
                assertThat(status(order)).isEqualTo("CANCELLED");
                assertThat(provider.booksOf(order).authorized()).isZero();
            } else {
                assertThat(cancelling.join()).isEqualTo(409);
                assertThat(paying.join()).isEqualTo(202);
                assertThat(status(order)).isEqualTo("PAYING");
            }
        }
    }

    @Test
    void a_cancellation_waits_for_the_payment() {
        var order = accepted();
        var paying = payInBackground(order, "tok_ok");
        events.await(it -> isAbout(it, order, PaymentAuthorized.class));
        var cancelling =
                CompletableFuture.supplyAsync(
                        () -> post(order, "cancellation", token, "{}"), threads);

        outcomes.send(new OrderStockCommitted(order, 5, customer));

        assertThat(cancelling.join().status()).isEqualTo(202);
        assertThat(cancelling.join().text("status")).isEqualTo("CANCELLED");
        assertThat(paying.join().status()).isIn(200, 409);
        events.await(it -> isAbout(it, order, OrderRefunded.class));
        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(Money.RETURNED, 1, TOTAL, TOTAL, TOTAL));
    }

    // Releases and refunds.

    @Test
    void the_authorisation_is_released_if_the_stock_is_lost() {
        var order = accepted();
        var answer = payInBackground(order, "tok_ok");
        events.await(it -> isAbout(it, order, PaymentAuthorized.class));

        outcomes.send(canceled(order, 6, CancelReason.STOCK_LOST));

        assertThat(answer.join().status()).isEqualTo(409);
        assertThat(status(order)).isEqualTo("CANCELLED");
        await().untilAsserted(() -> assertThat(payment(order)).isEqualTo("RETURNED"));
        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(Money.RETURNED, 1, TOTAL, 0, TOTAL));
    }

    @Test
    void a_paid_order_that_is_cancelled_is_refunded() {
        var order = paid();
        provider.down(true);

        assertThat(post(order, "cancellation", token, "{}").status()).isEqualTo(202);

        var request =
                (OrderCancelRequested)
                        events.await(it -> isAbout(it, order, OrderCancelRequested.class));
        assertThat(request.reason()).isEqualTo(CancelReason.CUSTOMER_REQUEST);
        assertThat(status(order)).isEqualTo("CANCELLED");
        await().untilAsserted(() ->
                assertThat(
                                get("/api/orders/" + order + "/refunds?all=true", token)
                                        .body()
                                        .findValuesAsString("status"))
                        .containsExactly("PENDING"));
        provider.down(false);
        var refunded = (OrderRefunded) events.await(it -> isAbout(it, order, OrderRefunded.class));
        assertThat(refunded.amount()).isEqualTo(TOTAL);
        assertThat(provider.booksOf(order).returned()).isEqualTo(TOTAL);
        assertThat(payment(order)).isEqualTo("RETURNED");
        outcomes.send(canceled(order, 9, CancelReason.CUSTOMER_REQUEST));
        outcomes.send(canceled(order, 9, CancelReason.CUSTOMER_REQUEST));
        assertThat(post(order, "cancellation", token, "{}").status()).isEqualTo(202);
        assertThat(provider.booksOf(order).returned()).isEqualTo(TOTAL);
    }

    // Crashes and outages.

    @ParameterizedTest
    @ValueSource(strings = {"tok_ok", "tok_lost_reply"})
    void a_payment_continues_after_a_crash_before_the_authorisation(String card) {
        var order = accepted();

        leftBehind(order, "AUTHORIZING", card);

        events.await(it -> isAbout(it, order, PaymentAuthorized.class));
        outcomes.send(new OrderStockCommitted(order, 5, customer));
        await().untilAsserted(() -> assertThat(status(order)).isEqualTo("PREPARING"));
        assertThat(provider.booksOf(order))
                .isEqualTo(new Books(Money.CAPTURED, 1, TOTAL, TOTAL, 0));
    }

    @Test
    void a_capture_is_repeated_once_the_provider_is_back() {
        var order = accepted();
        pay(order, "tok_ok");
        provider.down(true);
        outcomes.send(new OrderStockCommitted(order, 5, customer));
        await().untilAsserted(() -> assertThat(payment(order)).isEqualTo("CAPTURING"));
        await().untilAsserted(() -> assertThat(failures(order)).isGreaterThan(2));

        provider.down(false);

        await().untilAsserted(() -> assertThat(status(order)).isEqualTo("PREPARING"));
        assertThat(provider.booksOf(order).captured()).isEqualTo(TOTAL);
    }

    // The provider's ledger.

    @Test
    void differences_from_the_providers_ledger_are_found() {
        paid();
        assertThat(brokenChecks()).isEmpty();
        var unknown = new Charge(new OrderId(UUID.randomUUID()), 100, 1, null);
        provider.authorize(unknown, new PaymentToken("tok_ok"));
        var cheated = paid();
        jdbc.sql("update payment set amount = 1 where order_id = :id")
                .param("id", cheated.value())
                .update();

        var broken = brokenChecks();

        assertThat(broken).hasSize(2);
        assertThat(broken.get(0)).contains("remaining bottles cost", cheated.toString());
        assertThat(broken.get(1)).contains("provider's ledger", unknown.orderId().toString());
        provider.release(unknown);
        jdbc.sql("update payment set amount = :total where order_id = :id")
                .param("total", TOTAL)
                .param("id", cheated.value())
                .update();
        assertThat(brokenChecks()).isEmpty();
    }

    @Test
    void payments_from_before_the_shop_went_live_are_left_out() {
        var order = paid();
        jdbc.sql(
                        "update payment set test = true, updated_at = now() - interval '1 minute' where order_id = :id")
                .param("id", order.value())
                .update();
        provider.forget(order);

        assertThat(differences()).doesNotContain(order.toString());
        assertThat(brokenChecks()).isEmpty();
        post(order, "cancellation", token, "{}");
        await().untilAsserted(() -> assertThat(payment(order)).isEqualTo("RETURNED"));
        assertThat(provider.callsAbout(order)).hasSize(2);
    }

    @Test
    void differences_are_listed_until_they_are_resolved() {
        var unknown = new Charge(new OrderId(UUID.randomUUID()), 100, 1, null);
        provider.authorize(unknown, new PaymentToken("tok_ok"));

        assertThat(differences()).contains(unknown.orderId() + " UNKNOWN_HERE");

        provider.release(unknown);
        assertThat(differences()).doesNotContain(unknown.orderId().toString());
        assertThat(get("/api/payments/differences", token).status()).isEqualTo(403);
    }

    /// As the next comparison finds them.
    private String differences() {
        jdbc.sql("update payment_reconciliation set due_at = now()").update();
        reconciliation.reconcileIfDue();
        var support = TestTokens.staff(new CustomerId(UUID.randomUUID()), "SUPPORT");
        return get("/api/payments/differences?size=100", support)
                .body()
                .get("content")
                .valueStream()
                .map(it -> it.get("id").asString() + " " + it.get("kind").asString())
                .collect(Collectors.joining(", "));
    }

    // Delivery.

    @Test
    void a_paid_order_is_sent_and_arrives() {
        var order = paid();
        var shipment = "{\"carrier\":\"Korea Post\",\"trackingNumber\":\"KP 1\"}";
        assertThat(post(order, "shipment", token, shipment).status()).isEqualTo(403);
        assertThat(post(order, "delivery", admin, "{}").text("code")).isEqualTo("WRONG_STATUS");
        assertThat(post(order, "shipment", admin, "{}").status()).isEqualTo(400);

        var shipped = post(order, "shipment", admin, shipment);
        var cancelled = post(order, "cancellation", token, "{}");
        var delivered = post(order, "delivery", admin, null);

        assertThat(shipped.status()).isEqualTo(200);
        assertThat(shipped.text("status")).isEqualTo("SHIPPING");
        assertThat(cancelled.status()).isEqualTo(409);
        assertThat(cancelled.text("code")).isEqualTo("NOT_CANCELLABLE");
        assertThat(cancelled.body().get("status").asInt()).isEqualTo(409);
        assertThat(delivered.text("status")).isEqualTo("DELIVERED");
        var event = (OrderShipped) events.await(it -> isAbout(it, order, OrderShipped.class));
        assertThat(event.carrier()).isEqualTo("Korea Post");
        events.await(it -> isAbout(it, order, OrderDelivered.class));
    }

    // Invalid requests.

    @Test
    void an_invalid_payment_changes_nothing() {
        var order = accepted();
        for (var wrong :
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
            assertThat(post(order, "payment", token, wrong).status()).as(wrong).isEqualTo(400);
        }
        var stranger = TestTokens.customer(new CustomerId(UUID.randomUUID()));
        assertThat(pay(order, stranger, "tok_ok").status()).isEqualTo(404);
        assertThat(pay(order, admin, "tok_ok").status()).isEqualTo(404);
        assertThat(pay(new OrderId(UUID.randomUUID()), "tok_ok").status()).isEqualTo(404);
        assertThat(status(order)).isEqualTo("NOTPAYED");
        assertThat(provider.callsAbout(order)).isEmpty();
    }

    @Test
    void a_pending_order_cannot_be_paid() {
        var order = place();

        var answer = pay(order, "tok_ok");

        assertThat(answer.status()).isEqualTo(409);
        assertThat(answer.text("code")).isEqualTo("NOT_PAYABLE");
    }

    // Helpers.

    /// An answer, and its body if it has one.
    private record Answer(int status, JsonNode body) {

        String text(String field) {
            return body.path(field).asString("");
        }
    }

    private OrderId place() {
        var body = "{\"lines\":[{\"productId\":\"" + WINE + "\",\"quantity\":2}]}";
        var answer =
                http.post()
                        .uri("/api/orders")
                        .header("Authorization", "Bearer " + token)
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(body)
                        .exchange()
                        .returnResult(String.class);
        return new OrderId(
                UUID.fromString(JSON.readTree(answer.getResponseBody()).get("id").asString()));
    }

    private OrderId accepted() {
        var order = place();
        outcomes.send(completed(order, TOTAL, Instant.now().plus(FAR)));
        await().untilAsserted(() -> assertThat(status(order)).isEqualTo("NOTPAYED"));
        return order;
    }

    private OrderId paid() {
        var order = accepted();
        paidInTheEnd(order, payInBackground(order, "tok_ok"));
        return order;
    }

    private void paidInTheEnd(OrderId order, CompletableFuture<Answer> answer) {
        events.await(it -> isAbout(it, order, PaymentAuthorized.class));
        outcomes.send(new OrderStockCommitted(order, 5, customer));
        assertThat(answer.join().status()).isEqualTo(200);
    }

    /// The rows of a payment whose instance has crashed.
    private void leftBehind(OrderId order, String status, String card) {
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
                        select id, total, :status, 1, :card, payment_due_at, now(), now()
                        from paying
                        """)
                .param("id", order.value())
                .param("status", status)
                .param("card", card)
                .update();
    }

    private List<String> brokenChecks() {
        var checks =
                http.get()
                        .uri("/audit/checks")
                        .header("Authorization", "Bearer " + admin)
                        .exchange()
                        .returnResult(String.class)
                        .getResponseBody();
        return JSON.readTree(checks)
                .valueStream()
                .filter(check -> !check.get("holds").asBoolean())
                .map(JsonNode::toString)
                .toList();
    }

    private CompletableFuture<Answer> payInBackground(OrderId order, String card) {
        return CompletableFuture.supplyAsync(() -> pay(order, card), threads);
    }

    private Answer pay(OrderId order, String card) {
        return pay(order, token, card);
    }

    private Answer pay(OrderId order, String by, String card) {
        return post(order, "payment", by, "{\"method\":\"CARD\",\"token\":\"" + card + "\"}");
    }

    private Answer get(String path, String by) {
        var answer =
                http.get()
                        .uri(path)
                        .header("Authorization", "Bearer " + by)
                        .exchange()
                        .returnResult(String.class);
        return new Answer(answer.getStatus().value(), JSON.readTree(answer.getResponseBody()));
    }

    private Answer post(OrderId order, String what, String by, String body) {
        var request =
                http.post()
                        .uri("/api/orders/" + order + "/" + what)
                        .header("Authorization", "Bearer " + by);
        var answer =
                (body == null
                                ? request
                                : request.contentType(MediaType.APPLICATION_JSON).body(body))
                        .exchange()
                        .returnResult(String.class);
        return new Answer(answer.getStatus().value(), JSON.readTree(answer.getResponseBody()));
    }

    /// A webhook of the provider.
    private int report(String signature, String body) {
        return http.post()
                .uri("/api/payments/notifications")
                .header("Webhook-Signature", signature)
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .exchange()
                .returnResult(String.class)
                .getStatus()
                .value();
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
                .params(Map.of("customer", customer.value(), "status", status))
                .query(Long.class)
                .single();
    }

    private <T> List<T> inParallel(int count, IntFunction<T> work) {
        return inParallel(count, work, List.of());
    }

    /// @param committed orders whose stock is committed as soon as they are paid
    private <T> List<T> inParallel(int count, IntFunction<T> work, List<OrderId> committed) {
        List<CompletableFuture<T>> running = new ArrayList<>();
        IntStream.range(0, count)
                .forEach(i ->
                        running.add(CompletableFuture.supplyAsync(() -> work.apply(i), threads)));
        var all = CompletableFuture.allOf(running.toArray(CompletableFuture[]::new));
        if (!committed.isEmpty()) {
            Set<OrderId> told = new HashSet<>();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> {
                        commitStock(committed, told);
                        return all.isDone();
                    });
        }
        return running.stream().map(CompletableFuture::join).toList();
    }

    /// Simulates the saga: commits the stock of the orders that are authorised.
    private void commitStock(List<OrderId> orders, Set<OrderId> told) {
        events.messages().stream()
                .filter(PaymentAuthorized.class::isInstance)
                .filter(it -> orders.contains(it.orderId()) && told.add(it.orderId()))
                .forEach(it -> outcomes.send(new OrderStockCommitted(it.orderId(), 5, customer)));
    }

    private static void awaitGate(CountDownLatch gate) {
        try {
            gate.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isAbout(
            OrderEvent event, OrderId order, Class<? extends OrderEvent> type) {
        return type.isInstance(event) && event.orderId().equals(order);
    }

    private OrderCompleted completed(OrderId order, long total, Instant dueAt) {
        return new OrderCompleted(
                order,
                2,
                customer,
                List.of(new PricedLine(WINE, "Almaviva", 30_000, 2)),
                null,
                60_000,
                60_000 - total,
                total,
                false,
                dueAt.truncatedTo(ChronoUnit.MICROS));
    }

    private OrderCanceled canceled(OrderId order, long version, CancelReason reason) {
        return new OrderCanceled(
                order, version, customer, reason, List.of(), null, null, Instant.now());
    }
}
