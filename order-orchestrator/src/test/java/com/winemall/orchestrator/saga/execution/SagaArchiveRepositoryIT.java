package com.winemall.orchestrator.saga.execution;

import static com.winemall.orchestrator.OtherServices.WINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.PaymentChargedBack;
import com.winemall.contracts.order.OrderEvent.WithdrawalRequested;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.product.StockCommand.AdjustHold;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.OtherServices;
import com.winemall.orchestrator.saga.Decision;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.SagaMessage;
import com.winemall.orchestrator.saga.SagaMessage.EventReceived;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.starter.jobs.HousekeepingJob;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@OrchestratorServiceTest
class SagaArchiveRepositoryIT {

    private static final PricedLine BOTTLE =
            new PricedLine(WINE, LocalizedText.of("Almaviva"), 30_000, 1);

    @Autowired private HousekeepingJob housekeeping;
    private final SagaArchiveRepository archive;
    private final SagaHandler handler;
    private final SagaQueryRepository queries;
    private final JdbcClient jdbc;
    private final TestClock clock;
    private final RestTestClient http;
    private final OtherServices mall;

    SagaArchiveRepositoryIT(
            SagaArchiveRepository archive,
            SagaHandler handler,
            SagaQueryRepository queries,
            JdbcClient jdbc,
            TestClock clock,
            @LocalServerPort int port) {
        this.archive = archive;
        this.handler = handler;
        this.queries = queries;
        this.jdbc = jdbc;
        this.clock = clock;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.mall = new OtherServices(clock);
    }

    @AfterAll
    void close() {
        mall.close();
    }

    @Test
    void only_sagas_that_ended_ninety_days_ago_are_removed_and_their_timelines_stay() {
        var old = paidOrder();
        clock.advance(Duration.ofDays(2));
        var recent = paidOrder();
        var open = mall.bringTo(SagaState.AWAIT_STOCK, mall.anOrderThatWaits());
        var timeline = timeline(old);
        var saga = queries.find(old.orderId()).orElseThrow().saga();

        // The polling job changes an in-flight saga whenever the clock advances.
        jdbc.sql("update saga set updated_at = updated_at - interval '91 days' where order_id = ?")
                .param(open.orderId().value())
                .update();
        housekeeping.purge(archive);
        archiveAfter(89);

        assertThat(rows("saga", old) + rows("saga_order", old) + rows("saga_log", old)).isZero();
        assertThat(rows("saga", recent) + rows("saga", open)).isEqualTo(2);
        assertThat(timeline(old)).hasSize(7).isEqualTo(timeline);
        assertThat(queries.find(old.orderId()).orElseThrow().saga()).isEqualTo(saga);
        assertThat(queries.log(old.orderId())).noneMatch(it -> it.kind() == LogEntry.Kind.COMMAND);
    }

    @Test
    void free_text_is_erased_from_the_archived_restored_and_current_sagas_of_deleted_accounts(
            @Autowired FreeTextErasureJob erasure) {
        var archived = refundedAndCancelled();
        var restored = cancelledByOperator();
        archiveAfter(91);
        handle(restored);
        var orders = List.of(archived, restored, refundedAndCancelled(), cancelledByOperator());
        var kept = refundedAndCancelled();
        var entries = orders.stream().map(it -> timeline(it).size()).toList();
        assertThat(orders).map(this::storedTextOf).allMatch(it -> it.contains("Kim"));

        erasure.erase(
                _ -> orders.stream().map(OrderPlaced::customerId).collect(Collectors.toSet()));

        assertThat(orders).map(this::storedTextOf).noneMatch(it -> it.contains("Kim"));
        assertThat(orders.stream().map(it -> timeline(it).size())).isEqualTo(entries);
        assertThat(storedTextOf(kept)).contains("Kim called", "Dear Kim", "Cash to Kim");
    }

    @Test
    void a_replayed_claim_does_not_undo_that_the_guest_has_taken_the_order_back() {
        var order = paidOrder();
        var claim =
                new OrderEvent.OrderClaimed(
                        order.orderId(), 20, OtherServices.someone(), clock.instant());
        handle(claim);
        handle(
                new OrderEvent.OrderClaimed(
                        order.orderId(), 21, order.customerId(), clock.instant()));

        handle(claim);

        assertThat(queries.find(order.orderId()).orElseThrow().saga().order().customerId())
                .isEqualTo(order.customerId());
    }

    @Test
    void a_saga_that_ends_in_the_poll_in_which_it_began_is_archived_too() {
        var order =
                mall.orderOf(
                        OtherServices.someone(), OtherServices.COUPON, WhenOutOfStock.BACKORDER);
        handler.handle(
                List.of(new EventReceived(order), new EventReceived(mall.cancelRequest(order))));

        archiveAfter(91);

        assertThat(rows("saga", order)).isZero();
        assertThat(rows("archived_saga", order)).isOne();
    }

    @Test
    void a_late_copy_of_the_first_event_does_not_start_the_saga_again(
            @Autowired SagaRepository sagas, @Autowired TransactionOperations transaction) {
        var order = paidOrder();
        var saga = queries.find(order.orderId()).orElseThrow().saga();
        archiveAfter(91);

        assertThatThrownBy(() ->
                        transaction.executeWithoutResult(_ ->
                                sagas.store(List.of(saga), List.of(), List.of(), clock.instant())))
                .isInstanceOf(ConcurrencyFailureException.class);
        var decision = handle(order);

        assertThat(decision.verdict()).isEqualTo(Decision.Verdict.DUPLICATE);
        assertThat(decision.messages()).noneMatch(ReserveStock.class::isInstance);
        assertThat(decision.saga()).isEqualTo(saga);
    }

    @Test
    void an_archived_order_can_be_returned_refunded_charged_back_and_cancelled() {
        var order = paidOrder();
        var id = order.orderId();
        var before = timeline(order);
        var now = clock.instant();
        var left = List.of(new AdjustedLine(WINE, 1, 0));

        archiveAfter(91);
        handle(
                new WithdrawalRequested(
                        id, 5, order.customerId(), BOTTLE, now, null, null, null, null, null));
        archiveAfter(91);
        var adjusted =
                handle(
                        new OrderAdjusted(
                                id,
                                6,
                                order.customerId(),
                                List.of(BOTTLE),
                                left,
                                27_500,
                                now,
                                null,
                                false,
                                null));
        archiveAfter(91);
        var adjustments = queries.adjustments(List.of(id));
        handle(new PaymentChargedBack(id, 7, 1_000, false, now));
        archiveAfter(91);
        var cancelled = handle(mall.cancelRequest(order));

        assertThat(adjusted.messages()).singleElement().isInstanceOf(AdjustHold.class);
        assertThat(adjustments.get(id).remaining()).isEqualTo(left);
        assertThat(cancelled.messages()).singleElement().isInstanceOf(ReturnStock.class);
        assertThat(timeline(order))
                .startsWith(before.toArray(JsonNode[]::new))
                .hasSize(before.size() + 4);
        assertThat(rows("archived_saga", order)).isZero();
    }

    private OrderPlaced paidOrder() {
        var order = mall.bringTo(SagaState.ORDER_PAID, mall.anOrderWithCoupon());
        handle(mall.paid(order));
        return order;
    }

    private Decision handle(OrderEvent event) {
        return handler.handle(List.of(new EventReceived(event))).getFirst().orElseThrow();
    }

    private void archiveAfter(int days) {
        clock.advance(Duration.ofDays(days));
        housekeeping.purge(archive);
    }

    private int rows(String table, OrderPlaced order) {
        return jdbc.sql("select count(*) from " + table + " where order_id = ?")
                .param(order.orderId().value())
                .query(Integer.class)
                .single();
    }

    private List<JsonNode> timeline(OrderPlaced order) {
        var body =
                http.get()
                        .uri("/api/orders/" + order.orderId() + "/timeline")
                        .header(
                                "Authorization",
                                "Bearer " + TestTokens.customer(order.customerId()))
                        .exchange()
                        .expectStatus()
                        .isOk()
                        .returnResult(String.class)
                        .getResponseBody();
        return JsonMapper.shared().readTree(body).valueStream().toList();
    }

    private OrderPlaced refundedAndCancelled() {
        var order = mall.anOrderWithCoupon();
        var id = order.orderId();
        var now = clock.instant();
        handler.handle(
                List.of(
                        new EventReceived(order),
                        new EventReceived(
                                new OrderEvent.OrderCancelRequested(
                                        id,
                                        9,
                                        CancelReason.OPERATOR,
                                        "Kim called",
                                        now,
                                        null,
                                        "Dear Kim")),
                        new EventReceived(
                                new OrderEvent.OrderRefunded(
                                        id,
                                        10,
                                        order.customerId(),
                                        1_000,
                                        now,
                                        "Cash to Kim",
                                        "Sorry, Kim",
                                        false,
                                        List.of(),
                                        List.of(),
                                        null,
                                        null,
                                        null,
                                        null,
                                        null,
                                        null,
                                        null))));
        return order;
    }

    private OrderPlaced cancelledByOperator() {
        var order = mall.anOrderWithCoupon();
        handler.handle(
                List.of(
                        new EventReceived(order),
                        new SagaMessage.OperatorRequest(
                                order.orderId(),
                                SagaMessage.OperatorAction.CANCEL,
                                "Operator",
                                "Kim called",
                                "Dear Kim")));
        return order;
    }

    private String storedTextOf(OrderPlaced order) {
        return Stream.of("saga", "saga_log", "archived_saga")
                .flatMap(table ->
                        jdbc
                                .sql("select it::text from " + table + " it where order_id = ?")
                                .param(order.orderId().value())
                                .query(String.class)
                                .list()
                                .stream())
                .collect(Collectors.joining());
    }
}
