package com.winemall.orchestrator.saga.web;

import static com.winemall.orchestrator.OtherServices.WINE;
import static com.winemall.orchestrator.OtherServices.awaited;
import static com.winemall.orchestrator.OtherServices.command;
import static com.winemall.orchestrator.OtherServices.couponReturned;
import static com.winemall.orchestrator.OtherServices.redeemed;
import static com.winemall.orchestrator.OtherServices.rejected;
import static com.winemall.orchestrator.OtherServices.released;
import static com.winemall.orchestrator.OtherServices.someone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.topic.Topics;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.OtherServices;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.execution.SagaPhase;
import com.winemall.starter.messaging.outbox.ResendWatermark;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.kafka.SlowConsumer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What operators see of sagas, and the four actions.
@OrchestratorServiceTest
class OperatorIT {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(5);
    private static final String DURATIONS = "(; median \\d+ ms, 99 % within \\d+ ms)?";
    private static final String NO_CONSUMER = "; its consumer is not running, \\d+ commands unread";

    private final JdbcClient jdbc;
    private final TestClock clock;
    private final RestTestClient http;
    private final OtherServices mall;
    private final CustomerId operator = someone();
    private final String admin = TestTokens.admin(operator);

    OperatorIT(JdbcClient jdbc, TestClock clock, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.clock = clock;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.mall = new OtherServices(clock);
    }

    @AfterAll
    void close() {
        mall.close();
    }

    // Reading.

    @Test
    void one_saga_has_its_pending_command_and_its_log() {
        var order = mall.bringTo(SagaState.APPLY_COUPON, mall.anOrderWithCoupon());
        var now = clock.instant().toString();

        var saga = saga(order);

        assertThat(saga.get("orderId").asString()).isEqualTo(order.orderId().toString());
        assertThat(saga.get("customerId").asString()).isEqualTo(order.customerId().toString());
        assertThat(saga.get("state").asString()).isEqualTo("APPLY_COUPON");
        assertThat(saga.get("version").asInt()).isEqualTo(2);
        assertThat(saga.get("definitionVersion").asInt()).isEqualTo(1);
        assertThat(saga.at("/lines/0/productId").asString()).isEqualTo(WINE.toString());
        assertThat(saga.at("/pendingCommand/commandId").asString())
                .isEqualTo(command(order, "apply-coupon", "forward").value());
        assertThat(saga.at("/pendingCommand/attempts").asInt()).isEqualTo(1);
        assertThat(saga.get("since").asString()).isEqualTo(now);
        assertThat(saga.get("dueAt").asString())
                .isEqualTo(clock.instant().plus(REPLY_TIMEOUT).toString());
        assertThat(saga.get("stuckReason")).isNull();
        assertThat(log(order)).containsExactly("PLACED", "COMMAND", "REPLY", "COMMAND");
        assertThat(saga.at("/log/2/messageType").asString()).isEqualTo("StockReserved");
        assertThat(saga.at("/log/2/message/lines/0/unitPrice").asLong()).isEqualTo(30_000);
        assertThat(saga.at("/log/3/step").asString()).isEqualTo("apply-coupon");
        assertThat(saga.at("/log/3/direction").asString()).isEqualTo("FORWARD");
        assertThat(saga.at("/log/3/at").asString()).isEqualTo(now);
    }

    @Test
    void a_compensated_saga_passes_each_phase_and_its_log_names_each_message() {
        var order = mall.bringTo(SagaState.APPLY_COUPON, mall.anOrderWithCoupon());
        assertThat(phasesOf(order)).containsExactly(SagaPhase.RUNNING);

        move(order, "cancel", "{\"reason\":\"recalled\"}").expectStatus().isAccepted();
        mall.reply(couponReturned(order));
        mall.awaitCommand(order, ReleaseStock.class);
        assertThat(phasesOf(order)).containsExactly(SagaPhase.COMPENSATING);
        mall.reply(released(order));
        mall.awaitOutcome(order, OrderCanceled.class);

        assertThat(phasesOf(order)).containsExactly(SagaPhase.COMPENSATED);
        assertThat(saga(order).get("log").findParents("service"))
                .map(it -> it.get("messageType").asString() + " " + it.get("service").asString())
                .containsExactly(
                        "OrderPlaced order-service",
                        "ReserveStock product-service",
                        "StockReserved product-service",
                        "RedeemCoupon coupon-service",
                        "ReturnCoupon coupon-service",
                        "CouponReturned coupon-service",
                        "ReleaseStock product-service",
                        "StockReleased product-service",
                        "OrderCanceled order-service");
    }

    private Stream<SagaPhase> phasesOf(OrderPlaced order) {
        return Stream.of(SagaPhase.values())
                .filter(phase -> !found("phase=" + phase + "&q=" + id(order)).isEmpty());
    }

    @Test
    void sagas_are_found_by_state_reason_stuck_order_and_customer_newest_first() {
        var customer = someone();
        var ended = mall.bringTo(SagaState.CHECK_STOCK, orderOf(customer));
        mall.reply(
                rejected(
                        ended,
                        CancelReason.STOCK_OUT,
                        new Shortage(WINE, LocalizedText.of("Almaviva"), 2, 0)));
        mall.awaitOutcome(ended, OrderCanceled.class);
        var accepted = mall.bringTo(SagaState.ORDER_COMPLETED, orderOf(customer));
        var silent = mall.bringTo(SagaState.CHECK_STOCK, orderOf(customer));
        advancePast(REPLY_TIMEOUT);
        mall.awaitCommands(2, silent, ReserveStock.class);
        var paused = mall.bringTo(SagaState.CHECK_STOCK, orderOf(customer));
        move(paused, "pause", null).expectStatus().isAccepted();

        assertThat(found("q=" + customer))
                .containsExactlyElementsOf(
                        Stream.of(ended, accepted, silent, paused)
                                .map(order -> order.orderId().toString())
                                .sorted((one, other) -> other.compareTo(one))
                                .toList());
        assertThat(found("q=" + silent.orderId())).containsExactly(id(silent));
        assertThat(found("q=" + silent.orderId().toString().toUpperCase(Locale.ROOT)))
                .containsExactly(id(silent));
        var number = silent.orderId().toString().substring(28).toUpperCase(Locale.ROOT);
        assertThat(found("q=" + number.substring(0, 4) + " " + number.substring(4)))
                .containsExactly(id(silent));
        assertThat(found("q=LEE" + number.substring(0, 4) + "-" + number.substring(4) + " paid"))
                .containsExactly(id(silent));
        assertThat(found("q=unknown")).isEmpty();
        assertThat(phasesOf(ended)).as("it had nothing to undo").isEmpty();
        assertThat(found("state=ORDER_COMPLETED&q=" + customer)).containsExactly(id(accepted));
        assertThat(found("reason=STOCK_OUT&q=" + customer)).containsExactly(id(ended));
        assertThat(found("reason=OVERDUE&q=" + customer)).isEmpty();
        assertThat(found("stuck=true&q=" + customer))
                .containsExactlyInAnyOrder(id(silent), id(paused));
        assertThat(found("stuck=false&q=" + customer))
                .containsExactlyInAnyOrder(id(ended), id(accepted));
        assertThat(found("stuck=true&state=CHECK_STOCK&reason=STOCK_OUT")).isEmpty();
    }

    @Test
    void the_summary_counts_open_and_ended_sagas() {
        var before = summary();
        var ended = mall.bringTo(SagaState.CHECK_STOCK, orderOf(someone()));
        mall.reply(
                rejected(
                        ended,
                        CancelReason.STOCK_OUT,
                        new Shortage(WINE, LocalizedText.of("Almaviva"), 2, 0)));
        mall.awaitOutcome(ended, OrderCanceled.class);
        mall.bringTo(SagaState.ORDER_COMPLETED, orderOf(someone()));

        var summary = summary();
        assertThat(summary.get("minutes")).hasSize(60);
        assertThat(inAll(summary, "/minutes", "outOfStock"))
                .isEqualTo(inAll(before, "/minutes", "outOfStock") + 1);
        // The number of open sagas is reused for a while, so an earlier response may be outdated.
        await().untilAsserted(() -> {
            long open =
                    jdbc.sql("select count(*) from saga where ended_at is null")
                            .query(Long.class)
                            .single();
            assertThat(inAll(summary(), "/open", "sagas")).isPositive().isEqualTo(open);
        });
    }

    private static long inAll(JsonNode summary, String list, String field) {
        return StreamSupport.stream(summary.at(list).spliterator(), false)
                .mapToLong(item -> item.get(field).asLong())
                .sum();
    }

    @Test
    void sagas_are_found_by_wine_coupon_and_note() {
        var customer = someone();
        var coupon = new PromoCode("CODE-" + customer);
        var wine = new ProductId(UUID.randomUUID());
        var order =
                mall.bringTo(
                        SagaState.APPLY_COUPON,
                        mall.orderOf(customer, coupon, WhenOutOfStock.CANCEL));
        move(order, "cancel", "{\"reason\":\"The Maker recalls " + wine + "\"}")
                .expectStatus()
                .isAccepted();

        assertThat(found("q=" + coupon.value().toLowerCase(Locale.ROOT)))
                .containsExactly(id(order));
        assertThat(found("q=maker recalls " + wine)).containsExactly(id(order));
        assertThat(found("q=" + WINE + "&reason=OPERATOR")).contains(id(order));
        assertThat(found("q=ALMAVIVA&reason=OPERATOR")).contains(id(order));
        assertThat(found("q=" + wine + "&state=CHECK_STOCK")).isEmpty();
        assertThat(found("q=%25&reason=OPERATOR")).isEmpty();
    }

    @Test
    void sagas_are_shown_page_by_page_without_their_logs() {
        var customer = someone();
        for (int i = 0; i < 3; i++) {
            mall.bringTo(SagaState.CHECK_STOCK, orderOf(customer));
        }

        var first = page("q=" + customer + "&size=2");
        var second = page("q=" + customer + "&size=2&page=1");

        assertThat(first.get("content")).hasSize(2);
        assertThat(second.get("content")).hasSize(1);
        assertThat(first.at("/content/0/log").isMissingNode()).isTrue();
        assertThat(second.get("page").toString())
                .isEqualTo("{\"number\":1,\"size\":2,\"totalElements\":3,\"totalPages\":2}");
        assertThat(page("q=" + customer + "&page=9").get("content")).isEmpty();
        var last = first.at("/content/1/orderId").asString();
        assertThat(page("q=" + customer + "&after=" + last).get("content"))
                .isEqualTo(second.get("content"));
    }

    @Test
    void invalid_queries_are_rejected() {
        for (var query :
                List.of(
                        "state=LOST",
                        "stuck=perhaps",
                        "reason=BAD_WEATHER",
                        "page=-1",
                        "page=one",
                        "size=0",
                        "size=101")) {
            http.get()
                    .uri("/api/sagas?" + query)
                    .header("Authorization", "Bearer " + admin)
                    .exchange()
                    .expectStatus()
                    .isBadRequest()
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("INVALID_REQUEST")
                    .jsonPath("$.errors[0].field")
                    .isEqualTo(query.substring(0, query.indexOf('=')));
        }
    }

    // Stuck.

    @Test
    void a_saga_without_a_reply_says_from_which_service_and_for_how_long() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        assertThat(saga(order).get("stuckReason")).isNull();

        clock.advance(REPLY_TIMEOUT);
        mall.awaitCommands(2, order, ReserveStock.class);
        awaitStuckReason(
                order,
                "no reply from product-service to check-stock for 5 s; sent 2 times"
                        + DURATIONS
                        + NO_CONSUMER);
        for (int attempt = 3; attempt <= 5; attempt++) {
            clock.advance(Duration.ofMinutes(1));
            mall.awaitCommands(attempt, order, ReserveStock.class);
        }
        awaitStuckReason(
                order,
                "no reply from product-service to check-stock for 185 s; sent 5 times"
                        + DURATIONS
                        + NO_CONSUMER
                        + "; needs an operator");
        assertThat(found("stuck=true&q=" + order.orderId())).containsExactly(id(order));

        mall.publish(mall.cancelRequest(order));
        mall.awaitCommand(order, ReleaseStock.class);
        mall.reply(released(order));
        mall.awaitOutcome(order, OrderCanceled.class);
        assertThat(saga(order).get("stuckReason")).isNull();
        assertThat(found("stuck=true&q=" + order.orderId())).isEmpty();
    }

    @Test
    void a_completed_order_without_an_event_after_its_deadline_is_stuck() {
        var order = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        var dueAt = mall.awaitOutcome(order, OrderCompleted.class).paymentDueAt();

        clock.advance(OtherServices.PAYMENT_WINDOW.plusSeconds(16));

        assertThat(saga(order).get("stuckReason").asString())
                .isEqualTo(
                        "order-service has not published whether the order was paid by " + dueAt);
        assertThat(found("stuck=true&q=" + order.orderId())).containsExactly(id(order));
    }

    @Test
    void a_backorder_is_stuck_only_if_there_is_no_reply_at_all() {
        var order = mall.bringTo(SagaState.AWAIT_STOCK, mall.anOrderThatWaits());
        for (int attempt = 2; attempt <= 7; attempt++) {
            advancePast(REPLY_TIMEOUT.multipliedBy(1 << (attempt - 2)));
            mall.awaitCommands(attempt, order, ReserveStock.class);
            mall.reply("asked " + attempt, awaited(order, 1));
            mall.awaitOutcomes(attempt, order, OrderBackordered.class);
        }

        assertThat(saga(order).at("/pendingCommand/attempts").asInt()).isEqualTo(7);
        assertThat(saga(order).get("stuckReason")).isNull();
        assertThat(found("stuck=true&q=" + order.orderId())).isEmpty();

        clock.advance(Duration.ofMinutes(11).plusSeconds(1));

        awaitStuckReason(
                order,
                "no reply from product-service to check-stock for 661 s"
                        + NO_CONSUMER
                        + "; needs an operator");
        assertThat(found("stuck=true&q=" + order.orderId())).containsExactly(id(order));
    }

    @Test
    void an_order_whose_stock_is_not_committed_is_stuck() {
        var order = mall.bringTo(SagaState.COMMIT_STOCK, mall.anOrder());

        clock.advance(REPLY_TIMEOUT);
        mall.awaitCommands(2, order, CommitStock.class);

        awaitStuckReason(
                order,
                "no reply from product-service to commit-stock for 5 s; sent 2 times"
                        + DURATIONS
                        + NO_CONSUMER);
        assertThat(found("stuck=true&q=" + order.orderId())).containsExactly(id(order));
    }

    @Test
    void a_saga_that_ended_while_it_was_paused_is_not_stuck() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        move(order, "pause", null).expectStatus().isAccepted();
        mall.reply(
                rejected(
                        order,
                        CancelReason.STOCK_OUT,
                        new Shortage(WINE, LocalizedText.of("Almaviva"), 2, 0)));
        mall.awaitOutcome(order, OrderCanceled.class);

        assertThat(saga(order).get("stuckReason")).isNull();
        assertThat(found("stuck=true&q=" + order.orderId())).isEmpty();
        isRejected(order, "resume");
    }

    @Test
    void stock_is_released_at_once_though_coupon_service_is_down() {
        var order = mall.bringTo(SagaState.APPLY_COUPON, mall.anOrderWithCoupon());
        clock.advance(REPLY_TIMEOUT);
        mall.awaitCommands(2, order, RedeemCoupon.class);
        awaitStuckReason(
                order,
                "no reply from coupon-service to apply-coupon for 5 s; sent 2 times"
                        + DURATIONS
                        + NO_CONSUMER);

        move(order, "cancel", "{\"reason\":\"customer called\"}").expectStatus().isAccepted();
        mall.awaitCommand(order, ReleaseStock.class);
        mall.reply(released(order));
        mall.awaitCommand(order, ReturnCoupon.class);
        // coupon-service is back and handles its commands in order.
        mall.reply(redeemed(order, 5_000));
        await().until(() -> log(order).contains("STALE_REPLY"));
        assertThat(saga(order).get("state").asString()).isEqualTo("ROLLBACK_COUPON");
        mall.reply(couponReturned(order));
        assertThat(mall.awaitOutcome(order, OrderCanceled.class).reason())
                .isEqualTo(CancelReason.OPERATOR);
        mall.reply("once more", redeemed(order, 5_000));

        await().until(() -> Collections.frequency(log(order), "STALE_REPLY") == 2);
        assertThat(saga(order).get("state").asString()).isEqualTo("ORDER_CANCELED");
        assertThat(mall.commands(order))
                .hasOnlyElementsOfTypes(
                        ReserveStock.class,
                        RedeemCoupon.class,
                        ReturnCoupon.class,
                        ReleaseStock.class)
                .hasSize(5);
        assertThat(mall.outcomes(order)).hasSize(1);
    }

    @Test
    void the_number_of_unread_commands_is_shown() {
        var order = mall.bringTo(SagaState.COMMIT_STOCK, mall.anOrder());
        clock.advance(REPLY_TIMEOUT);
        mall.awaitCommands(2, order, CommitStock.class);

        try (var products = new SlowConsumer("product-service.stock", Topics.PRODUCT_COMMANDS)) {
            products.joins();

            await().untilAsserted(() ->
                    assertThat(saga(order).get("stuckReason").asString())
                            .matches(".*; sent 2 times.*; \\d+ commands unread"));

            // The sagas of other tests may still be sending their commands again.
            await().pollInSameThread()
                    .untilAsserted(() -> {
                        products.catchesUp();
                        assertThat(saga(order).get("stuckReason").asString())
                                .doesNotContain("unread");
                    });
        }
    }

    @Test
    void a_command_is_resent_only_after_a_slow_participant_has_consumed_it() {
        try (var products = new SlowConsumer("product-service.stock", Topics.PRODUCT_COMMANDS)) {
            products.joins();
            var slow = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
            var lost = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());

            clock.advance(REPLY_TIMEOUT.multipliedBy(10));
            // The polling job runs four times a second.
            await().during(Duration.ofSeconds(1)).until(() -> !log(lost).contains("RESENT"));
            mall.reply(mall.reserved(slow));

            await().pollInSameThread()
                    .until(() -> {
                        products.catchesUp();
                        return log(lost).contains("RESENT");
                    });
            assertThat(log(slow)).containsExactly("PLACED", "COMMAND", "REPLY", "OUTCOME");
        }
    }

    // Actions.

    @Test
    void a_preview_shows_what_an_action_sends() {
        var order = mall.bringTo(SagaState.APPLY_COUPON, mall.anOrderWithCoupon());

        var preview = preview(order, "CANCEL");

        assertThat(log(order)).containsExactly("PLACED", "COMMAND", "REPLY", "COMMAND");
        assertThat(saga(order).get("state").asString()).isEqualTo("APPLY_COUPON");
        assertThat(preview.get("state").asString()).isEqualTo("ROLLBACK_COUPON");
        assertThat(preview.get("reason").asString()).isEqualTo("OPERATOR");
        assertThat(texts(preview.get("sends"), "messageType")).containsExactly("ReturnCoupon");
        assertThat(preview.at("/laterCompensations").toString()).isEqualTo("[\"check-stock\"]");
        var moved = body(move(order, "cancel", "{\"reason\":\"recalled\"}"));
        assertThat(moved.get("state")).isEqualTo(preview.get("state"));
        assertThat(moved.get("version")).isEqualTo(preview.get("version"));
        assertThat(moved.get("pendingCommand")).isEqualTo(preview.get("pendingCommand"));
        var sent = mall.awaitCommand(order, ReturnCoupon.class);
        assertThat(preview.at("/sends/0/message")).isEqualTo(JSON.valueToTree(sent));
        assertThat(preview.at("/sends/0/topic").asString()).isEqualTo("coupon.commands");
        assertThat(mall.commandIds(order)).contains(preview.at("/sends/0/messageId").asString());
        mall.reply(couponReturned(order));
        mall.awaitCommand(order, ReleaseStock.class);
    }

    @Test
    void retry_pause_and_resume_have_previews() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());

        assertThat(texts(preview(order, "RETRY").get("sends"), "messageType"))
                .containsExactly("ReserveStock");
        assertThat(preview(order, "RETRY").at("/pendingCommand/attempts").asInt()).isEqualTo(2);
        assertThat(preview(order, "PAUSE").get("paused").asBoolean()).isTrue();
        assertThat(preview(order, "PAUSE").get("sends")).isEmpty();
        move(order, "pause", null).expectStatus().isAccepted();
        assertThat(texts(preview(order, "RESUME").get("sends"), "messageType"))
                .containsExactly("ReserveStock");
        assertThat(mall.commands(order)).hasSize(1);
    }

    @Test
    void an_impossible_action_has_no_preview() {
        var paid = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());

        for (var action : List.of("RETRY", "CANCEL", "PAUSE", "RESUME")) {
            exchange(HttpMethod.GET, paid.orderId() + "/preview?action=" + action, admin, "")
                    .expectStatus()
                    .isEqualTo(409)
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("WRONG_STATUS")
                    .jsonPath("$.state")
                    .isEqualTo("ORDER_PAID");
        }
        is(
                new Call(HttpMethod.GET, UUID.randomUUID() + "/preview?action=CANCEL"),
                admin,
                404,
                "ORDER_NOT_FOUND");
        for (var query :
                List.of("", "?action=EXPLODE", "?action=CANCEL&reason=" + "x".repeat(501))) {
            is(
                    new Call(HttpMethod.GET, paid.orderId() + "/preview" + query),
                    admin,
                    400,
                    "INVALID_REQUEST");
        }
        assertThat(operatorEntries(paid)).isEmpty();
    }

    @Test
    void retry_sends_the_command_again_at_once() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());

        var moved = move(order, "retry", "{\"reason\":\"they say it is back\"}");

        moved.expectStatus().isAccepted();
        assertThat(body(moved).at("/pendingCommand/attempts").asInt()).isEqualTo(2);
        assertThat(mall.awaitCommands(2, order, ReserveStock.class).stream().distinct()).hasSize(1);
        assertThat(operatorEntries(order))
                .containsExactly("RETRY: they say it is back by Tester (" + operator + ")");
    }

    @Test
    void cancel_also_compensates_the_pending_step() {
        var order = mall.bringTo(SagaState.APPLY_COUPON, mall.anOrderWithCoupon());

        var moved = move(order, "cancel", "{\"reason\":\"recalled by the maker\"}");

        moved.expectStatus().isAccepted();
        assertThat(body(moved).get("state").asString()).isEqualTo("ROLLBACK_COUPON");
        mall.awaitCommand(order, ReturnCoupon.class);
        mall.reply(couponReturned(order));
        mall.awaitCommand(order, ReleaseStock.class);
        mall.reply(released(order));
        var canceled = mall.awaitOutcome(order, OrderCanceled.class);
        assertThat(canceled.reason()).isEqualTo(CancelReason.OPERATOR);
        assertThat(canceled.note()).isEqualTo("recalled by the maker");
        assertThat(operatorEntries(order))
                .containsExactly("CANCEL: recalled by the maker by Tester (" + operator + ")");
        assertThat(found("reason=OPERATOR&q=" + order.orderId())).containsExactly(id(order));
    }

    @Test
    void a_paused_saga_handles_messages_and_sends_none_until_it_is_resumed() {
        var another = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrderWithCoupon());

        var paused = move(order, "pause", "{\"reason\":\"let me look\"}");
        paused.expectStatus().isAccepted();
        assertThat(body(paused).get("paused").asBoolean()).isTrue();
        assertThat(saga(order).get("stuckReason").asString()).isEqualTo("paused by an operator");
        mall.reply(mall.reserved(order));
        await().until(() -> saga(order).get("state").asString().equals("APPLY_COUPON"));
        clock.advance(REPLY_TIMEOUT);
        mall.awaitCommands(2, another, ReserveStock.class);
        assertThat(mall.commands(order)).hasOnlyElementsOfType(ReserveStock.class).hasSize(1);
        var resumed = move(order, "resume", null);

        resumed.expectStatus().isAccepted();
        mall.awaitCommand(order, RedeemCoupon.class);
        assertThat(saga(order).get("stuckReason")).isNull();
        assertThat(operatorEntries(order))
                .containsExactly(
                        "PAUSE: let me look by Tester (" + operator + ")",
                        "RESUME: no reason given by Tester (" + operator + ")");
        assertThat(log(order))
                .containsExactly("PLACED", "COMMAND", "OPERATOR", "REPLY", "OPERATOR", "COMMAND");
    }

    @Test
    void of_ten_simultaneous_cancellations_one_succeeds() throws InterruptedException {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        var gate = new CyclicBarrier(10);
        Callable<Integer> cancel =
                () -> {
                    gate.await();
                    return move(order, "cancel", "{\"reason\":\"recalled\"}")
                            .returnResult(String.class)
                            .getStatus()
                            .value();
                };

        List<Integer> statuses;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            statuses =
                    threads.invokeAll(Collections.nCopies(10, cancel)).stream()
                            .map(Future::resultNow)
                            .toList();
        }

        assertThat(statuses).containsOnlyOnce(202).containsOnly(202, 409);
        assertThat(operatorEntries(order)).hasSize(1);
        mall.awaitCommand(order, ReleaseStock.class);
        mall.reply(released(order));
        mall.awaitOutcome(order, OrderCanceled.class);
        assertThat(mall.commands(order)).hasSize(2);
    }

    @Test
    void impossible_actions_are_rejected_and_not_logged() {
        var accepted = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        var paid = mall.bringTo(SagaState.ORDER_PAID, mall.anOrder());
        var paused = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        move(paused, "pause", null).expectStatus().isAccepted();

        isRejected(accepted, "cancel");
        isRejected(accepted, "retry");
        isRejected(accepted, "resume");
        isRejected(paid, "cancel");
        isRejected(paid, "pause");
        isRejected(paused, "pause");
        isRejected(paused, "retry");
        assertThat(operatorEntries(accepted)).isEmpty();
        assertThat(operatorEntries(paid)).isEmpty();
        assertThat(operatorEntries(paused)).hasSize(1);
    }

    @Test
    void an_unknown_order_is_not_found() {
        var unknown = UUID.randomUUID();

        for (var path : List.of("", "/retry", "/cancel", "/pause", "/resume")) {
            exchange(
                            path.isEmpty() ? HttpMethod.GET : HttpMethod.POST,
                            unknown + path,
                            admin,
                            "{\"reason\":\"why not\"}")
                    .expectStatus()
                    .isNotFound()
                    .expectHeader()
                    .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("ORDER_NOT_FOUND");
        }
    }

    @Test
    void invalid_bodies_and_ids_are_rejected_and_change_nothing() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        var tooLong = "{\"reason\":\"" + "x".repeat(501) + "\"}";

        for (var body :
                List.of("", "{}", "{\"reason\":null}", "{\"reason\":\" \"}", tooLong, "{", "[]")) {
            isInvalid(order.orderId(), "cancel", body);
        }
        for (var action : List.of("retry", "pause", "resume")) {
            isInvalid(order.orderId(), action, tooLong);
            isInvalid(order.orderId(), action, "{\"reason\":");
        }
        isInvalid("not-an-id", "retry", "{}");
        assertThat(log(order)).containsExactly("PLACED", "COMMAND");
    }

    @Test
    void only_operators_can_use_sagas() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        var customer = TestTokens.customer(order.customerId());
        var calls =
                List.of(
                        new Call(HttpMethod.GET, ""),
                        new Call(HttpMethod.GET, order.orderId().toString()),
                        new Call(HttpMethod.GET, order.orderId() + "/preview?action=CANCEL"),
                        new Call(HttpMethod.POST, order.orderId() + "/retry"),
                        new Call(HttpMethod.POST, order.orderId() + "/cancel"),
                        new Call(HttpMethod.POST, order.orderId() + "/pause"),
                        new Call(HttpMethod.POST, order.orderId() + "/resume"));

        var invalidTokens =
                List.of(
                        TestTokens.expired(operator),
                        TestTokens.foreign(operator),
                        TestTokens.unsigned(operator),
                        "garbage");

        for (var call : calls) {
            is(call, customer, 403, "FORBIDDEN");
            invalidTokens.forEach(token -> is(call, token, 401, "UNAUTHENTICATED"));
        }
        http.get().uri("/api/sagas").exchange().expectStatus().isUnauthorized();
        assertThat(log(order)).containsExactly("PLACED", "COMMAND");
    }

    // Helpers.

    private OrderPlaced orderOf(CustomerId customer) {
        return mall.orderOf(customer, null, WhenOutOfStock.CANCEL);
    }

    /// Advances so far that the resend does not wait for Kafka's offsets, which takes a second.
    private void advancePast(Duration timeout) {
        clock.advance(timeout.plus(ResendWatermark.LAG_MAX));
    }

    /// The reason lacks the unread commands if Kafka is slow to count them, so it is read again.
    private void awaitStuckReason(OrderPlaced order, String pattern) {
        await().untilAsserted(() ->
                assertThat(saga(order).get("stuckReason").asString()).matches(pattern));
    }

    private void is(Call call, String token, int status, String code) {
        exchange(call.method(), call.path(), token, "{\"reason\":\"mine\"}")
                .expectStatus()
                .isEqualTo(status)
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo(code);
    }

    private void isRejected(OrderPlaced order, String action) {
        var state = saga(order).get("state").asString();
        move(order, action, "{\"reason\":\"try\"}")
                .expectStatus()
                .isEqualTo(409)
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("WRONG_STATUS")
                .jsonPath("$.state")
                .isEqualTo(state);
    }

    private void isInvalid(Object order, String action, String body) {
        exchange(HttpMethod.POST, order + "/" + action, admin, body)
                .expectStatus()
                .isBadRequest()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("INVALID_REQUEST")
                .jsonPath("$.errors[0].field")
                .isNotEmpty();
    }

    private RestTestClient.ResponseSpec move(OrderPlaced order, String action, String body) {
        var request =
                http.post()
                        .uri("/api/sagas/" + order.orderId() + "/" + action)
                        .header("Authorization", "Bearer " + admin);
        return body == null
                ? request.exchange()
                : request.contentType(MediaType.APPLICATION_JSON).body(body).exchange();
    }

    private RestTestClient.ResponseSpec exchange(
            HttpMethod method, String path, String token, String body) {
        var request =
                http.method(method)
                        .uri("/api/sagas" + (path.isEmpty() ? "" : "/" + path))
                        .header("Authorization", "Bearer " + token);
        return method.equals(HttpMethod.GET)
                ? request.exchange()
                : request.contentType(MediaType.APPLICATION_JSON).body(body).exchange();
    }

    private JsonNode preview(OrderPlaced order, String action) {
        return body(
                exchange(
                        HttpMethod.GET,
                        order.orderId() + "/preview?action=" + action + "&reason=recalled",
                        admin,
                        ""));
    }

    private JsonNode saga(OrderPlaced order) {
        return body(exchange(HttpMethod.GET, order.orderId().toString(), admin, ""));
    }

    private JsonNode summary() {
        return body(exchange(HttpMethod.GET, "summary", admin, ""));
    }

    private JsonNode page(String query) {
        return body(
                http.get()
                        .uri("/api/sagas?" + query)
                        .header("Authorization", "Bearer " + admin)
                        .exchange());
    }

    private List<String> found(String query) {
        return texts(page(query).get("content"), "orderId");
    }

    private List<String> log(OrderPlaced order) {
        return texts(saga(order).get("log"), "kind");
    }

    /// The logged actions of operators.
    private List<String> operatorEntries(OrderPlaced order) {
        return StreamSupport.stream(saga(order).get("log").spliterator(), false)
                .filter(entry -> entry.get("kind").asString().equals("OPERATOR"))
                .map(entry -> entry.get("note").asString() + " by " + entry.get("actor").asString())
                .toList();
    }

    private static List<String> texts(JsonNode nodes, String field) {
        return StreamSupport.stream(nodes.spliterator(), false)
                .map(node -> node.get(field).asString())
                .toList();
    }

    private static JsonNode body(RestTestClient.ResponseSpec response) {
        return JSON.readTree(response.returnResult(String.class).getResponseBody());
    }

    private static String id(OrderPlaced order) {
        return order.orderId().toString();
    }

    private record Call(HttpMethod method, String path) {}
}
