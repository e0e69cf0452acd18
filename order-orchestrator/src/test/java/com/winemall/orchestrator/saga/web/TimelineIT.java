package com.winemall.orchestrator.saga.web;

import static com.winemall.orchestrator.OtherServices.WINE;
import static com.winemall.orchestrator.OtherServices.awaited;
import static com.winemall.orchestrator.OtherServices.committed;
import static com.winemall.orchestrator.OtherServices.couponRejected;
import static com.winemall.orchestrator.OtherServices.couponReturned;
import static com.winemall.orchestrator.OtherServices.lost;
import static com.winemall.orchestrator.OtherServices.redeemed;
import static com.winemall.orchestrator.OtherServices.rejected;
import static com.winemall.orchestrator.OtherServices.released;
import static com.winemall.orchestrator.OtherServices.returned;
import static com.winemall.orchestrator.OtherServices.someone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.AddressChanged;
import com.winemall.contracts.order.OrderEvent.OfflinePaymentRecorded;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.PaymentMethodChosen;
import com.winemall.contracts.order.OrderEvent.ShipmentUndone;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.OtherServices;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.SagaMessage.EventReceived;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.execution.SagaHandler;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The sentences that customers read.
@OrchestratorServiceTest
class TimelineIT {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final Line PLACED = line("ORDER", "DONE", "We received your order.");
    private static final Line PAYMENT_REQUESTED =
            line("PAYMENT", "WAITING", "Your order is ready for payment.");
    private static final Line AUTHORIZED =
            line("PAYMENT", "DONE", "Your bank approved the payment.");
    private static final Line COMMITTED = line("PAYMENT", "DONE", "The wine is yours.");
    private static final Line PAID = line("PAYMENT", "DONE", "You paid 55,000 won.");
    private static final Line STOCK_RELEASED =
            line("CHECK_STOCK", "ENDED", "The wine is no longer reserved for you.");
    private static final Line COUPON_RETURNED =
            line("APPLY_COUPON", "ENDED", "You can use your promo code again.");

    private static final TimelineTexts ENGLISH =
            new TimelineTexts(
                    Language.ENGLISH,
                    ZoneId.of("Asia/Seoul"),
                    new ShopCurrency(Currency.getInstance("KRW")));

    private final TestClock clock;
    private final RestTestClient http;
    private final OtherServices mall;
    private final SagaQueryRepository queries;

    TimelineIT(TestClock clock, SagaQueryRepository queries, @LocalServerPort int port) {
        this.clock = clock;
        this.queries = queries;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.mall = new OtherServices(clock);
    }

    @AfterAll
    void close() {
        mall.close();
    }

    @Test
    void a_transfer_that_comes_in_two_parts_and_is_too_much() {
        var order = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrderWithCoupon());
        var id = order.orderId();
        var customer = order.customerId();
        var now = clock.instant();
        var due = now.plusSeconds(172_800);
        var received = OfflinePaymentRecorded.Kind.RECEIVED;

        mall.publish(
                new PaymentMethodChosen(
                        id,
                        3,
                        customer,
                        PaymentMethod.TRANSFER,
                        55_000,
                        due,
                        null,
                        null,
                        null,
                        null,
                        now,
                        List.of()));
        mall.publish(
                new OfflinePaymentRecorded(
                        id, 4, customer, received, 30_000, 25_000, 0, "Lee", now));
        mall.publish(
                new OfflinePaymentRecorded(
                        id, 5, customer, received, 30_000, 0, 5_000, "Lee", now));

        assertThat(timeline(order, 7))
                .endsWith(
                        line("PAY_BY_TRANSFER", "WAITING", "You chose to pay by bank transfer."),
                        line(
                                "MONEY",
                                "DONE",
                                "We received 30,000 won. The balance due is 25,000 won."),
                        line("MONEY", "DONE", "We received 30,000 won. We will refund 5,000 won."));
        get(id, TestTokens.customer(customer))
                .expectBody()
                .jsonPath("$[?(@.code == 'PAY_BY_TRANSFER_CHOSEN')].data")
                .isEqualTo(List.of(Map.of("due", 55_000, "dueAt", due.toString())))
                .jsonPath("$[?(@.code == 'MONEY_RECEIVED')].data")
                .isEqualTo(
                        List.of(
                                Map.of("amount", 30_000, "missing", 25_000, "surplus", 0),
                                Map.of("amount", 30_000, "missing", 0, "surplus", 5_000)));
    }

    @Test
    void a_delivered_order() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrderWithCoupon());
        mall.reply(mall.reserved(order));
        mall.awaitCommand(order, RedeemCoupon.class);
        mall.reply(redeemed(order, 5_000));
        mall.awaitOutcome(order, OrderCompleted.class);
        mall.publish(mall.authorized(order));
        mall.awaitCommand(order, CommitStock.class);
        mall.reply(committed(order));
        mall.awaitOutcome(order, OrderStockCommitted.class);
        mall.publish(mall.paid(order));
        mall.publish(shipped(order, 5));
        mall.publish(delivered(order, 6));

        assertThat(timeline(order, 9))
                .containsExactly(
                        PLACED,
                        line("CHECK_STOCK", "DONE", "2 bottles are reserved for you."),
                        line("APPLY_COUPON", "DONE", "Your promo code saves you 5,000 won."),
                        PAYMENT_REQUESTED,
                        AUTHORIZED,
                        COMMITTED,
                        PAID,
                        line("SHIPMENT", "DONE", "Shipped with Vine Post, tracking number VP-7."),
                        line("SHIPMENT", "DONE", "Delivered."));
    }

    @Test
    void a_free_order_mentions_no_bank_and_no_payment() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrderWithCoupon());
        mall.reply(mall.reserved(order));
        mall.awaitCommand(order, RedeemCoupon.class);
        mall.reply(redeemed(order, 60_000));
        mall.awaitOutcome(order, OrderCompleted.class);
        mall.publish(mall.authorized(order));
        mall.awaitCommand(order, CommitStock.class);
        mall.reply(committed(order));
        mall.awaitOutcome(order, OrderStockCommitted.class);
        var purchase = mall.paid(order).purchase();
        mall.publish(
                new OrderPaid(
                        order.orderId(), 4, order.customerId(), 2, 0, clock.instant(), purchase));

        assertThat(timeline(order, 5))
                .containsExactly(
                        PLACED,
                        line("CHECK_STOCK", "DONE", "2 bottles are reserved for you."),
                        line("APPLY_COUPON", "DONE", "Your promo code saves you 60,000 won."),
                        COMMITTED,
                        line(
                                "PAYMENT",
                                "DONE",
                                "Your order is confirmed. There is nothing to pay."));
    }

    @Test
    void a_corrected_shipment() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        mall.publish(mall.paid(order));
        mall.publish(shipped(order, 5));
        mall.publish(
                new OrderShipped(
                        order.orderId(),
                        6,
                        order.customerId(),
                        "Vine Post",
                        clock.instant(),
                        true,
                        List.of(new Parcel("VP-8", null)),
                        List.of()));
        mall.publish(new ShipmentUndone(order.orderId(), 7, order.customerId(), clock.instant()));

        assertThat(timeline(order, 9))
                .endsWith(
                        line("SHIPMENT", "DONE", "Shipped with Vine Post, tracking number VP-7."),
                        line(
                                "SHIPMENT",
                                "DONE",
                                "Corrected: shipped with Vine Post, tracking number VP-8."),
                        line(
                                "SHIPMENT",
                                "ENDED",
                                "Correction: your order has not been shipped yet. We will email you when it ships."));

        mall.publish(shipped(order, 8));

        assertThat(timeline(order, 10)).last().asString().contains("VP-7");
        get(order.orderId(), TestTokens.customer(order.customerId()))
                .expectBody()
                .jsonPath("$[?(@.superseded == true)].code")
                .isEqualTo(List.of("SHIPPED", "SHIPMENT_CORRECTED"));
    }

    @Test
    void a_delivery_by_mistake_and_a_withdrawal_that_is_rejected() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var id = order.orderId();
        var customer = order.customerId();
        var now = clock.instant();
        var line =
                new PricedLine(
                        order.lines().getFirst().productId(),
                        LocalizedText.of("Barolo"),
                        20_000,
                        1);
        mall.publish(mall.paid(order));
        mall.publish(shipped(order, 5));
        mall.publish(new OrderEvent.OrderDelivered(id, 6, customer, now));
        mall.publish(new OrderEvent.DeliveryUndone(id, 7, customer, now));
        mall.publish(
                new OrderEvent.WithdrawalRequested(
                        id, 8, customer, line, now, null, null, null, null, null));
        mall.publish(
                new OrderEvent.WithdrawalEnded(
                        id,
                        9,
                        customer,
                        line,
                        true,
                        "It was opened.",
                        now,
                        null,
                        null,
                        null,
                        null));

        assertThat(timeline(order, 10))
                .endsWith(
                        line("SHIPMENT", "DONE", "Shipped with Vine Post, tracking number VP-7."),
                        line(
                                "DELIVERY",
                                "ENDED",
                                "We marked your parcel as delivered by mistake. It is still on its way."),
                        line(
                                "WITHDRAWAL",
                                "WAITING",
                                "We have received your withdrawal for 1 × Barolo. We will refund you once we receive the wine."),
                        line(
                                "WITHDRAWAL",
                                "REJECTED",
                                "We cannot accept your withdrawal for 1 × Barolo. It was opened."));
    }

    @Test
    void the_log_keeps_no_delivery_address(@Autowired JdbcClient jdbc) {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var id = order.orderId();
        var purchase =
                new Purchase(
                        List.of(),
                        0,
                        null,
                        null,
                        null,
                        true,
                        "terms-1",
                        "1 Sejong-daero",
                        null,
                        7,
                        null,
                        null,
                        null,
                        null);

        mall.publish(
                new OrderPaid(id, 4, order.customerId(), 2, 55_000, clock.instant(), purchase));
        mall.publish(
                new AddressChanged(
                        id,
                        5,
                        order.customerId(),
                        true,
                        clock.instant(),
                        "2 Sejong-daero",
                        null,
                        null));

        timeline(order, 7);
        assertThat(
                        jdbc.sql(
                                        "select string_agg(message::text, '') from saga_log where order_id = :id")
                                .param("id", id.value())
                                .query(String.class)
                                .single())
                .contains("terms-1", "byStaff")
                .doesNotContain("Sejong-daero");
    }

    @Test
    void another_address_and_two_parcels() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var parcels = List.of(new Parcel("VP-7", null), new Parcel("VP-8", null));
        mall.publish(mall.paid(order));
        mall.publish(
                new AddressChanged(
                        order.orderId(),
                        5,
                        order.customerId(),
                        true,
                        clock.instant(),
                        "1 Sejong-daero, Seoul 04524",
                        null,
                        null));
        mall.publish(
                new OrderShipped(
                        order.orderId(),
                        6,
                        order.customerId(),
                        "Vine Post",
                        clock.instant(),
                        false,
                        parcels,
                        List.of()));

        assertThat(timeline(order, 8))
                .endsWith(
                        line("ADDRESS", "DONE", "Our staff changed the delivery details."),
                        line(
                                "SHIPMENT",
                                "DONE",
                                "Shipped with Vine Post, tracking number VP-7, VP-8."));
    }

    @Test
    void a_collected_order() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var collectBy = clock.instant().plusSeconds(60);
        mall.publish(mall.paid(order));
        mall.publish(ready(order, 5, collectBy));
        mall.publish(new OrderCollected(order.orderId(), 6, order.customerId(), clock.instant()));

        assertThat(timeline(order, 8))
                .endsWith(
                        line(
                                "PICKUP",
                                "WAITING",
                                "Your wine is ready at WineMall Seoul. Pick it up by "
                                        + time(collectBy)
                                        + "."),
                        line("PICKUP", "DONE", "Picked up."));
    }

    @Test
    void an_order_that_is_not_collected() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        mall.publish(mall.paid(order));
        mall.publish(ready(order, 5, clock.instant()));
        mall.publish(
                new OrderCancelRequested(
                        order.orderId(), 6, CancelReason.OVERDUE, null, clock.instant(), null));
        mall.awaitCommand(order, ReturnStock.class);

        assertThat(timeline(order, 8))
                .endsWith(
                        new Line(
                                "ORDER",
                                "REJECTED",
                                "OVERDUE",
                                "Your order was not picked up in time. We will refund your payment."));
    }

    @Test
    void a_paid_order_that_is_cancelled() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrderWithCoupon());
        mall.publish(mall.paid(order));
        mall.publish(mall.cancelRequest(order));
        mall.awaitCommand(order, ReturnStock.class);
        mall.reply(returned(order));
        mall.awaitCommand(order, ReturnCoupon.class);
        mall.reply(couponReturned(order));
        mall.awaitCommand(order, ReleaseStock.class);
        mall.reply(released(order));
        mall.awaitOutcome(order, OrderCanceled.class);
        mall.publish(refunded(order, 10, 55_000));

        assertThat(timeline(order, 12).subList(6, 12))
                .containsExactly(
                        PAID,
                        ended(
                                "ORDER",
                                "CUSTOMER_REQUEST",
                                "You cancelled the order. We will refund your payment."),
                        STOCK_RELEASED,
                        COUPON_RETURNED,
                        over(
                                "CUSTOMER_REQUEST",
                                "Your order has been cancelled. We will refund your payment. You can order again at any time."),
                        line(
                                "PAYMENT",
                                "ENDED",
                                "We refunded 55,000 won. It may take a few days to appear on your statement."));
    }

    @Test
    void a_refund_that_arrives_before_its_cancellation() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        mall.publish(mall.paid(order));
        mall.publish(refunded(order, 10, 60_000));
        mall.publish(mall.cancelRequest(order));
        mall.awaitCommand(order, ReturnStock.class);

        assertThat(timeline(order, 8).getLast())
                .isEqualTo(
                        ended(
                                "ORDER",
                                "CUSTOMER_REQUEST",
                                "You cancelled the order. Your reservation will be released."));
    }

    @Test
    void a_payment_for_stock_that_was_lost() {
        var order = mall.bringTo(SagaState.COMMIT_STOCK, mall.anOrder());
        mall.reply(lost(order));
        mall.awaitCommand(order, ReleaseStock.class);
        mall.reply(released(order));
        mall.awaitOutcome(order, OrderCanceled.class);

        assertThat(timeline(order, 7).subList(3, 7))
                .containsExactly(
                        AUTHORIZED,
                        ended(
                                "PAYMENT",
                                "STOCK_LOST",
                                "Because of a problem on our side, the wine was no longer reserved. We will refund your payment."),
                        STOCK_RELEASED,
                        over(
                                "STOCK_LOST",
                                "Your order has been cancelled. If you still want the wine, please order again."));
    }

    @Test
    void a_payment_whose_authorisation_had_expired() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        mall.publish(
                new OrderCancelRequested(
                        order.orderId(), 4, CancelReason.OVERDUE, null, clock.instant(), null));
        mall.awaitCommand(order, ReturnStock.class);

        assertThat(timeline(order, 6).getLast())
                .isEqualTo(
                        ended(
                                "ORDER",
                                "OVERDUE",
                                "Your payment could not be completed because your bank's authorisation had expired. You will not be charged for this order. Your reservation will be released."));
    }

    @Test
    void an_order_with_wines_that_are_out_of_stock() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        var unknown = new ProductId(UUID.randomUUID());
        mall.reply(
                rejected(
                        order,
                        CancelReason.STOCK_OUT,
                        new Shortage(WINE, LocalizedText.of("Almaviva"), 2, 1),
                        new Shortage(
                                new ProductId(UUID.randomUUID()),
                                LocalizedText.of("Opus One"),
                                3,
                                0),
                        new Shortage(unknown, null, 1, 0)));
        mall.awaitOutcome(order, OrderCanceled.class);

        assertThat(timeline(order, 3))
                .containsExactly(
                        PLACED,
                        ended(
                                "CHECK_STOCK",
                                "STOCK_OUT",
                                "Only 1 of Almaviva left. You ordered 2. Opus One is out of stock. You ordered 3. Product "
                                        + unknown
                                        + " does not exist."),
                        over(
                                "STOCK_OUT",
                                "Your order has been cancelled. We will email you when it is available again."));
    }

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN, This promo code does not exist.",
        "NOT_OWNER, This promo code belongs to another customer.",
        "USED, This promo code has already been used.",
        "EXPIRED, This promo code is no longer valid.",
        "NOT_YET_VALID, This promo code is not valid yet.",
        "BELOW_MINIMUM, The order is below the minimum amount for this promo code."
    })
    void a_rejected_coupon(PromoCodeProblem problem, String reason) {
        var order = mall.bringTo(SagaState.APPLY_COUPON, mall.anOrderWithCoupon());
        mall.reply(couponRejected(order, problem));
        mall.awaitCommand(order, ReleaseStock.class);
        mall.reply(released(order));
        mall.awaitOutcome(order, OrderCanceled.class);

        assertThat(timeline(order, 5))
                .endsWith(
                        ended(
                                "APPLY_COUPON",
                                "PROMO_CODE_REJECTED",
                                reason + " Your reservation will be released."),
                        STOCK_RELEASED,
                        over(
                                "PROMO_CODE_REJECTED",
                                "Your order has been cancelled. Order again without it, or with another promo code."));
    }

    @Test
    void a_backorder() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrderThatWaits());
        mall.reply("first", awaited(order, 3));
        mall.reply("again", awaited(order, 3));
        mall.reply("nearer", awaited(order, 1));
        mall.awaitOutcomes(3, order, OrderBackordered.class);

        mall.reply(mall.reserved(order, true));
        mall.awaitOutcome(order, OrderCompleted.class);

        assertThat(timeline(order, 5))
                .containsExactly(
                        PLACED,
                        inLine(order, 3),
                        inLine(order, 1),
                        line(
                                "CHECK_STOCK",
                                "DONE",
                                "Your wine is now available. 2 bottles are reserved for you."),
                        PAYMENT_REQUESTED);
    }

    @Test
    void an_order_that_was_not_paid_in_time() {
        var order = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrderWithCoupon());
        var timedOut = mall.timedOut(order);
        mall.publish(timedOut);
        mall.awaitCommand(order, ReturnCoupon.class);
        mall.reply(couponReturned(order));
        mall.awaitCommand(order, ReleaseStock.class);
        mall.reply(released(order));
        mall.awaitOutcome(order, OrderCanceled.class);

        assertThat(timeline(order, 8))
                .endsWith(
                        ended(
                                "PAYMENT",
                                "PAYMENT_TIMEOUT",
                                "The payment deadline was "
                                        + time(timedOut.dueAt())
                                        + ". You will not be charged for this order. Your reservation will be released."),
                        COUPON_RETURNED,
                        STOCK_RELEASED,
                        over(
                                "PAYMENT_TIMEOUT",
                                "Your order has been cancelled. If you still want the wine, order again and pay before the deadline."));
    }

    @Test
    void an_order_cancelled_before_it_was_completed() {
        var byCustomer = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        mall.publish(mall.cancelRequest(byCustomer));
        mall.awaitCommand(byCustomer, ReleaseStock.class);
        mall.publish(
                new OrderCancelRequested(
                        byCustomer.orderId(),
                        10,
                        CancelReason.CUSTOMER_REQUEST,
                        null,
                        clock.instant(),
                        null));
        mall.reply(released(byCustomer));
        mall.awaitOutcome(byCustomer, OrderCanceled.class);
        var byOperator = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        http.post()
                .uri("/api/sagas/" + byOperator.orderId() + "/cancel")
                .header("Authorization", "Bearer " + TestTokens.admin(someone()))
                .contentType(MediaType.APPLICATION_JSON)
                .body("{\"reason\":\"recalled by the maker\"}")
                .exchange()
                .expectStatus()
                .isAccepted();

        assertThat(timeline(byCustomer, 4))
                .containsExactly(
                        PLACED,
                        ended(
                                "ORDER",
                                "CUSTOMER_REQUEST",
                                "You cancelled the order. Your reservation will be released."),
                        STOCK_RELEASED,
                        over(
                                "CUSTOMER_REQUEST",
                                "Your order has been cancelled. You can order again at any time."));
        assertThat(timeline(byOperator, 2))
                .containsExactly(
                        PLACED,
                        ended(
                                "ORDER",
                                "OPERATOR",
                                "We had to cancel the order. We are sorry. Your reservation will be released."));
    }

    @Test
    void commands_resends_and_stale_replies_are_left_out() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        clock.advance(Duration.ofSeconds(5));
        mall.awaitCommands(2, order, ReserveStock.class);
        mall.reply(released(order));
        await().until(() ->
                queries.log(order.orderId()).stream()
                        .anyMatch(entry -> entry.kind() == LogEntry.Kind.STALE_REPLY));
        mall.publish(mall.cancelRequest(order));

        assertThat(timeline(order, 2))
                .extracting(Line::step, Line::reason)
                .containsExactly(tuple("ORDER", null), tuple("ORDER", "CUSTOMER_REQUEST"));
    }

    @Test
    void a_request_that_is_faster_than_the_first_event_waits_for_the_saga(
            @Autowired SagaHandler handler) {
        // The request waits only three seconds. So the handler is warmed up, and gets the event
        // without Kafka.
        mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        var order = mall.anOrder();
        var response =
                CompletableFuture.supplyAsync(
                        () -> get(order.orderId(), TestTokens.customer(order.customerId())));
        assertThatThrownBy(() -> response.get(300, TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);

        handler.handle(List.of(new EventReceived(order)));

        response.join().expectStatus().isOk();
    }

    @ParameterizedTest
    @CsvSource({
        "en, ko, 'We received your order.'",
        "ko, en, 주문이 접수되었습니다.",
        ", en, 'We received your order.'",
        ", 'ko-KR,ko;q=0.9,en;q=0.8', 주문이 접수되었습니다.",
        ", la, 주문이 접수되었습니다.",
        ", , 주문이 접수되었습니다."
    })
    void the_language_is_the_users_or_the_browsers_or_the_shops(
            @Nullable String ofUser, @Nullable String ofBrowser, String sentence) {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        var request =
                http.get()
                        .uri("/api/orders/" + order.orderId() + "/timeline")
                        .header(
                                "Authorization",
                                "Bearer "
                                        + TestTokens.customerWithLocale(
                                                order.customerId(), ofUser));
        if (ofBrowser != null) {
            request.header("Accept-Language", ofBrowser);
        }

        assertThat(lines(request.exchange()).getFirst().detail()).isEqualTo(sentence);
    }

    @ParameterizedTest
    @CsvSource({"ko, 주문이 접수되었습니다.", "la, We received your order."})
    void a_page_can_request_any_language_that_the_shop_offers(String language, String sentence) {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        var token = TestTokens.customerWithLocale(order.customerId(), "en");

        var response =
                http.get()
                        .uri("/api/orders/" + order.orderId() + "/timeline?language=" + language)
                        .header("Authorization", "Bearer " + token)
                        .exchange();

        assertThat(lines(response).getFirst().detail()).isEqualTo(sentence);
    }

    @Test
    void only_the_customer_and_operators_can_read_a_timeline() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());

        get(order.orderId(), TestTokens.admin(someone())).expectStatus().isOk();
        for (var inaccessible : List.of(order.orderId(), mall.anOrder().orderId())) {
            get(inaccessible, TestTokens.customer(someone()))
                    .expectStatus()
                    .isNotFound()
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("ORDER_NOT_FOUND");
        }
        http.get()
                .uri("/api/orders/" + order.orderId() + "/timeline")
                .exchange()
                .expectStatus()
                .isUnauthorized()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("UNAUTHENTICATED");
        get("no-id", TestTokens.customer(someone()))
                .expectStatus()
                .isBadRequest()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("INVALID_REQUEST");
    }

    @Test
    void each_entry_keeps_the_numbers_of_its_time() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        mall.publish(mall.paid(order));
        for (int version : List.of(5, 6, 6)) {
            mall.publish(refunded(order, version, 1_000));
        }
        mall.publish(shipped(order, 7));
        timeline(order, 9);

        get(order.orderId(), TestTokens.customer(order.customerId()))
                .expectBody()
                .jsonPath("$[*].code")
                .isEqualTo(
                        List.of(
                                "ORDER_PLACED",
                                "STOCK_RESERVED",
                                "PAYMENT_REQUESTED",
                                "PAYMENT_AUTHORIZED",
                                "STOCK_COMMITTED",
                                "PAYMENT_CAPTURED",
                                "PAYMENT_REFUNDED",
                                "PAYMENT_REFUNDED",
                                "SHIPPED"))
                .jsonPath("$[*].bottles")
                .isEqualTo(List.of(2))
                .jsonPath("$[*].amount")
                .isEqualTo(List.of(60_000, 55_000, 1_000, 1_000));
    }

    @Test
    void an_order_that_an_outage_has_cost_the_customer() {
        var order = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        mall.publish(
                new OrderCancelRequested(
                        order.orderId(), 4, CancelReason.OVERDUE, null, clock.instant(), null));
        mall.awaitCommand(order, ReleaseStock.class);

        assertThat(timeline(order, 4).getLast())
                .isEqualTo(
                        ended(
                                "ORDER",
                                "OVERDUE",
                                "A problem on our side kept the order from being completed. Your reservation will be released."));
    }

    @Test
    void staff_see_what_is_left_after_the_latest_refund_even_if_an_earlier_one_is_repeated() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var wine = order.lines().getFirst().productId();
        for (int version : List.of(12, 11)) {
            mall.publish(
                    new OrderAdjusted(
                            order.orderId(),
                            version,
                            order.customerId(),
                            List.of(new PricedLine(wine, LocalizedText.of("Almaviva"), 30_000, 1)),
                            List.of(new AdjustedLine(wine, 12 - version, 0)),
                            0,
                            clock.instant(),
                            null,
                            false,
                            null));
        }
        var admin = "Bearer " + TestTokens.admin(someone());
        await().untilAsserted(() ->
                http.get()
                        .uri("/api/sagas/" + order.orderId())
                        .header("Authorization", admin)
                        .exchange()
                        .expectBody()
                        .jsonPath("$.log[?(@.messageType == 'OrderAdjusted')].message.version")
                        .isEqualTo(List.of(12, 11)));

        http.get()
                .uri("/api/sagas?q=" + order.orderId())
                .header("Authorization", admin)
                .exchange()
                .expectBody()
                .jsonPath("$.content[0].lines[0].left")
                .isEqualTo(0);
    }

    // Events of order-service.

    private OrderRefunded refunded(OrderPlaced order, long version, long amount) {
        return new OrderRefunded(
                order.orderId(),
                version,
                order.customerId(),
                amount,
                clock.instant(),
                null,
                null,
                false,
                List.of(),
                List.of(),
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    private OrderShipped shipped(OrderPlaced order, long version) {
        return new OrderShipped(
                order.orderId(),
                version,
                order.customerId(),
                "Vine Post",
                clock.instant(),
                false,
                List.of(new Parcel("VP-7", null)),
                List.of());
    }

    private OrderReady ready(OrderPlaced order, long version, Instant collectBy) {
        return new OrderReady(
                order.orderId(),
                version,
                order.customerId(),
                "012345",
                LocalizedText.of("WineMall Seoul", "와인몰 서울"),
                LocalizedText.of("Seoul", "서울"),
                LocalizedText.of("daily 10-20", "매일 10-20시"),
                collectBy,
                clock.instant(),
                false);
    }

    private OrderDelivered delivered(OrderPlaced order, long version) {
        return new OrderDelivered(order.orderId(), version, order.customerId(), clock.instant());
    }

    // Expected entries.

    private Line inLine(OrderPlaced order, int position) {
        return line(
                "CHECK_STOCK",
                "WAITING",
                "Almaviva is on backorder. You joined the waitlist at number %d. When it is your turn, we will reserve the wine and email you. If it is not available by %s, your order will be cancelled."
                        .formatted(position, time(order.waitUntil())));
    }

    private static Line line(String step, String outcome, String detail) {
        return new Line(step, outcome, null, detail);
    }

    private static Line ended(String step, String reason, String detail) {
        return new Line(step, "REJECTED", reason, detail);
    }

    private static Line over(String reason, String detail) {
        return new Line("ORDER", "ENDED", reason, detail);
    }

    private String time(Instant instant) {
        return ENGLISH.time(instant, clock.instant());
    }

    // Helpers.

    /// Waits until the timeline has this many entries.
    private List<Line> timeline(OrderPlaced order, int lines) {
        var token = TestTokens.customer(order.customerId());
        return await().until(
                        () -> lines(get(order.orderId(), token)), actual -> actual.size() >= lines);
    }

    private List<Line> lines(RestTestClient.ResponseSpec response) {
        var body = JSON.readTree(response.returnResult(String.class).getResponseBody());
        return StreamSupport.stream(body.spliterator(), false)
                .map(entry -> {
                    assertThat(Instant.parse(entry.get("at").asString()))
                            .isBeforeOrEqualTo(clock.instant());
                    return new Line(
                            entry.get("step").asString(),
                            entry.get("outcome").asString(),
                            text(entry.get("reason")),
                            text(entry.get("detail")));
                })
                .toList();
    }

    private static @Nullable String text(@Nullable JsonNode node) {
        return node == null ? null : node.asString();
    }

    private RestTestClient.ResponseSpec get(Object order, String token) {
        return http.get()
                .uri("/api/orders/" + order + "/timeline")
                .header("Authorization", "Bearer " + token)
                .header("Accept-Language", "en")
                .exchange();
    }

    private record Line(
            String step, String outcome, @Nullable String reason, @Nullable String detail) {}
}
