package com.winemall.orchestrator.saga;

import static com.winemall.orchestrator.OtherServices.COUPON;
import static com.winemall.orchestrator.OtherServices.PAYMENT_WINDOW;
import static com.winemall.orchestrator.OtherServices.UNATTENDED_PAYMENT_WINDOW;
import static com.winemall.orchestrator.OtherServices.WINE;
import static com.winemall.orchestrator.OtherServices.awaited;
import static com.winemall.orchestrator.OtherServices.command;
import static com.winemall.orchestrator.OtherServices.committed;
import static com.winemall.orchestrator.OtherServices.couponRejected;
import static com.winemall.orchestrator.OtherServices.couponReturned;
import static com.winemall.orchestrator.OtherServices.lost;
import static com.winemall.orchestrator.OtherServices.pricedLines;
import static com.winemall.orchestrator.OtherServices.redeemed;
import static com.winemall.orchestrator.OtherServices.rejected;
import static com.winemall.orchestrator.OtherServices.released;
import static com.winemall.orchestrator.OtherServices.returned;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Message;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.OtherServices;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository;
import com.winemall.starter.messaging.outbox.ResendWatermark;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Single sagas, over Kafka and PostgreSQL.
@OrchestratorServiceTest
class PlaceOrderIT {

    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(5);

    private final SagaQueryRepository queries;
    private final TestClock clock;
    private final OtherServices mall;

    PlaceOrderIT(SagaQueryRepository queries, TestClock clock) {
        this.queries = queries;
        this.clock = clock;
        this.mall = new OtherServices(clock);
    }

    @AfterAll
    void close() {
        mall.close();
    }

    // Forward.

    @Test
    void an_order_without_a_coupon_is_completed_when_its_stock_is_reserved() {
        var order = mall.anOrder();
        mall.publish(order);

        var reserve = mall.awaitCommand(order, ReserveStock.class);
        mall.reply(mall.reserved(order));
        var completed = mall.awaitOutcome(order, OrderCompleted.class);

        assertThat(reserve)
                .isEqualTo(
                        new ReserveStock(
                                command(order, "check-stock", "forward"),
                                order.orderId(),
                                order.customerId(),
                                order.lines(),
                                order.whenOutOfStock(),
                                null,
                                order.waitUntil(),
                                null));
        assertThat(completed)
                .isEqualTo(
                        new OrderCompleted(
                                order.orderId(),
                                2,
                                order.customerId(),
                                pricedLines(),
                                null,
                                60_000,
                                0,
                                60_000,
                                false,
                                clock.instant().plus(PAYMENT_WINDOW),
                                null,
                                null,
                                null,
                                null,
                                null,
                                null));
        assertThat(mall.commandIds(order))
                .containsExactly(command(order, "check-stock", "forward").value());
    }

    @Test
    void a_coupon_is_redeemed_for_the_subtotal_and_reduces_the_total() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrderWithCoupon());

        mall.reply(mall.reserved(order));
        var redeem = mall.awaitCommand(order, RedeemCoupon.class);
        mall.reply(redeemed(order, 5_000));
        var completed = mall.awaitOutcome(order, OrderCompleted.class);

        assertThat(redeem)
                .isEqualTo(
                        new RedeemCoupon(
                                command(order, "apply-coupon", "forward"),
                                order.orderId(),
                                order.customerId(),
                                null,
                                COUPON,
                                60_000,
                                List.of(
                                        new CouponCommand.DiscountableLine(
                                                pricedLines().getFirst().productId(),
                                                null,
                                                60_000,
                                                true))));
        assertThat(completed)
                .isEqualTo(
                        new OrderCompleted(
                                order.orderId(),
                                3,
                                order.customerId(),
                                pricedLines(),
                                COUPON,
                                60_000,
                                5_000,
                                55_000,
                                false,
                                clock.instant().plus(PAYMENT_WINDOW),
                                null,
                                null,
                                null,
                                null,
                                null,
                                null));
    }

    @Test
    void the_stock_is_committed_after_the_authorisation_and_before_the_capture() {
        var order = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());

        mall.publish(mall.authorized(order));
        var commit = mall.awaitCommand(order, CommitStock.class);
        mall.reply(committed(order));
        var taken = mall.awaitOutcome(order, OrderStockCommitted.class);

        assertThat(commit)
                .isEqualTo(
                        new CommitStock(
                                command(order, "commit-stock", "forward"),
                                order.orderId(),
                                order.lines()));
        assertThat(taken)
                .isEqualTo(new OrderStockCommitted(order.orderId(), 4, order.customerId()));
        assertThat(saga(order).isEnded()).isTrue();
    }

    // Rejected commands.

    @Test
    void missing_stock_cancels_the_order_with_its_shortages() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrderWithCoupon());
        var shortage = new Shortage(WINE, LocalizedText.of("Almaviva"), 2, 1);

        mall.reply(rejected(order, CancelReason.STOCK_OUT, shortage));

        assertThat(mall.awaitOutcome(order, OrderCanceled.class))
                .isEqualTo(
                        new OrderCanceled(
                                order.orderId(),
                                2,
                                order.customerId(),
                                CancelReason.STOCK_OUT,
                                List.of(shortage),
                                null,
                                null,
                                clock.instant()));
        assertThat(kindsOfCommands(order)).containsExactly(ReserveStock.class);
    }

    @Test
    void a_rejected_coupon_releases_the_stock() {
        var order = mall.bringTo(SagaState.APPLY_COUPON, mall.anOrderWithCoupon());

        mall.reply(couponRejected(order, PromoCodeProblem.EXPIRED));
        var release = mall.awaitCommand(order, ReleaseStock.class);
        assertThat(mall.outcomes(order)).isEmpty();
        mall.reply(released(order));

        assertThat(release)
                .isEqualTo(
                        new ReleaseStock(
                                command(order, "check-stock", "compensate"),
                                order.orderId(),
                                order.lines()));
        assertThat(mall.awaitOutcome(order, OrderCanceled.class))
                .isEqualTo(
                        new OrderCanceled(
                                order.orderId(),
                                4,
                                order.customerId(),
                                CancelReason.PROMO_CODE_REJECTED,
                                List.of(),
                                PromoCodeProblem.EXPIRED,
                                null,
                                clock.instant()));
    }

    @Test
    void lost_stock_returns_the_coupon_and_releases_the_rest() {
        var order = mall.bringTo(SagaState.COMMIT_STOCK, mall.anOrderWithCoupon());

        mall.reply(lost(order));
        confirmCompensations(order, List.of(ReturnCoupon.class, ReleaseStock.class));

        assertThat(mall.awaitOutcome(order, OrderCanceled.class).reason())
                .isEqualTo(CancelReason.STOCK_LOST);
    }

    @Test
    void an_unpaid_order_is_compensated() {
        var order = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrderWithCoupon());

        mall.publish(mall.timedOut(order));
        confirmCompensations(order, List.of(ReturnCoupon.class, ReleaseStock.class));

        assertThat(mall.awaitOutcome(order, OrderCanceled.class).reason())
                .isEqualTo(CancelReason.PAYMENT_TIMEOUT);
    }

    // In the backorder queue.

    @Test
    void a_backorder_continues_when_stock_arrives() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrderThatWaits());

        mall.reply("third", awaited(order, 3));
        mall.awaitOutcome(order, OrderBackordered.class);
        assertThat(saga(order).state()).isEqualTo(SagaState.AWAIT_STOCK);
        mall.reply("first", awaited(order, 1));
        var places = mall.awaitOutcomes(2, order, OrderBackordered.class);

        mall.reply(mall.reserved(order, true));
        var completed = mall.awaitOutcome(order, OrderCompleted.class);

        assertThat(places)
                .containsExactly(
                        new OrderBackordered(
                                order.orderId(),
                                2,
                                order.customerId(),
                                WINE,
                                LocalizedText.of("Almaviva"),
                                3,
                                order.waitUntil()),
                        new OrderBackordered(
                                order.orderId(),
                                3,
                                order.customerId(),
                                WINE,
                                LocalizedText.of("Almaviva"),
                                1,
                                order.waitUntil()));
        assertThat(completed.reservedAfterWait()).isTrue();
        assertThat(completed.paymentDueAt())
                .isEqualTo(clock.instant().plus(UNATTENDED_PAYMENT_WINDOW));
    }

    @Test
    void an_expired_wait_cancels_the_order() {
        var order = mall.bringTo(SagaState.AWAIT_STOCK, mall.anOrderThatWaits());

        mall.reply(rejected(order, CancelReason.WAIT_EXPIRED));

        assertThat(mall.awaitOutcome(order, OrderCanceled.class).reason())
                .isEqualTo(CancelReason.WAIT_EXPIRED);
    }

    // Cancellation.

    @ParameterizedTest
    @MethodSource("statesAndWhatThereIsToUndo")
    void a_cancellation_in_any_state_compensates_the_last_step_first(
            SagaState state, List<Class<? extends Message>> undoing) {
        var order =
                mall.bringTo(
                        state,
                        state == SagaState.AWAIT_STOCK
                                ? mall.anOrderThatWaits()
                                : mall.anOrderWithCoupon());

        mall.publish(mall.cancelRequest(order));
        confirmCompensations(order, undoing);

        var canceled = mall.awaitOutcome(order, OrderCanceled.class);
        assertThat(canceled.reason()).isEqualTo(CancelReason.CUSTOMER_REQUEST);
        assertThat(canceled.note()).isEqualTo("too dear");
        assertThat(saga(order).startedSteps()).isEmpty();
    }

    static List<Arguments> statesAndWhatThereIsToUndo() {
        return List.of(
                // Pending, so it may have been carried out.
                arguments(SagaState.CHECK_STOCK, List.of(ReleaseStock.class)),
                arguments(SagaState.AWAIT_STOCK, List.of(ReleaseStock.class)),
                arguments(SagaState.APPLY_COUPON, List.of(ReturnCoupon.class, ReleaseStock.class)),
                arguments(
                        SagaState.ORDER_COMPLETED, List.of(ReturnCoupon.class, ReleaseStock.class)),
                arguments(
                        SagaState.COMMIT_STOCK,
                        List.of(ReturnStock.class, ReturnCoupon.class, ReleaseStock.class)),
                arguments(
                        SagaState.ORDER_PAID,
                        List.of(ReturnStock.class, ReturnCoupon.class, ReleaseStock.class)));
    }

    @Test
    void a_cancellation_changes_nothing_during_and_after_compensation() {
        var order = mall.bringTo(SagaState.APPLY_COUPON, mall.anOrderWithCoupon());
        mall.reply(couponRejected(order, PromoCodeProblem.USED));
        mall.awaitCommand(order, ReleaseStock.class);

        mall.publish(mall.cancelRequest(order));
        await().until(() -> kindsOfLog(order).contains(LogEntry.Kind.ORDER));
        mall.reply(released(order));
        var canceled = mall.awaitOutcome(order, OrderCanceled.class);
        mall.publish(mall.cancelRequest(order));

        // A duplicate event republishes the outcome.
        assertThat(mall.awaitOutcomes(2, order, OrderCanceled.class)).containsOnly(canceled);
        assertThat(canceled.reason()).isEqualTo(CancelReason.PROMO_CODE_REJECTED);
        assertThat(kindsOfCommands(order))
                .containsExactly(ReserveStock.class, ReleaseStock.class, RedeemCoupon.class);
    }

    // No reply.

    @Test
    void a_command_without_a_reply_is_sent_again_with_the_same_id_and_growing_delays() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());

        clock.advance(REPLY_TIMEOUT);
        mall.awaitCommands(2, order, ReserveStock.class);
        assertThat(saga(order).dueAt())
                .isEqualTo(clock.instant().plus(REPLY_TIMEOUT.multipliedBy(2)));
        clock.advance(REPLY_TIMEOUT.multipliedBy(2));
        var commands = mall.awaitCommands(3, order, ReserveStock.class);
        assertThat(saga(order).dueAt())
                .isEqualTo(clock.instant().plus(REPLY_TIMEOUT.multipliedBy(4)));
        mall.reply(mall.reserved(order));

        mall.awaitOutcome(order, OrderCompleted.class);
        assertThat(commands.stream().distinct()).hasSize(1);
        assertThat(mall.commandIds(order))
                .containsOnly(command(order, "check-stock", "forward").value());
        assertThat(kindsOfLog(order))
                .containsExactly(
                        LogEntry.Kind.PLACED,
                        LogEntry.Kind.COMMAND,
                        LogEntry.Kind.RESENT,
                        LogEntry.Kind.RESENT,
                        LogEntry.Kind.REPLY,
                        LogEntry.Kind.OUTCOME);
    }

    @Test
    void compensation_is_retried_until_it_succeeds() {
        var order = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        mall.publish(mall.timedOut(order));
        mall.awaitCommand(order, ReleaseStock.class);

        // After LAG_MAX, a resend does not wait for Kafka's offsets.
        for (int attempt = 2; attempt <= 7; attempt++) {
            clock.advance(Duration.ofMinutes(1).plus(ResendWatermark.LAG_MAX));
            mall.awaitCommands(attempt, order, ReleaseStock.class);
        }
        assertThat(saga(order).state()).isEqualTo(SagaState.ROLLBACK_STOCK);
        assertThat(mall.outcomes(order)).hasOnlyElementsOfType(OrderCompleted.class);
        mall.reply(released(order));

        mall.awaitOutcome(order, OrderCanceled.class);
    }

    @Test
    void an_outcome_without_a_reaction_is_published_again() {
        var order = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());

        clock.advance(PAYMENT_WINDOW.plusSeconds(15));

        var outcomes = mall.awaitOutcomes(2, order, OrderCompleted.class);
        assertThat(outcomes.getLast().paymentDueAt()).isEqualTo(outcomes.getFirst().paymentDueAt());
        assertThat(saga(order).state()).isEqualTo(SagaState.ORDER_COMPLETED);
    }

    // Duplicate, late and unexpected messages.

    @Test
    void duplicate_messages_change_nothing() {
        var order = mall.anOrderWithCoupon();

        mall.publish(order);
        mall.publish(order);
        var commands = mall.awaitCommands(2, order, ReserveStock.class);
        var reserved = mall.reserved(order);
        mall.reply(reserved);
        mall.reply(reserved);
        var redeems = mall.awaitCommands(2, order, RedeemCoupon.class);
        mall.reply(redeemed(order, 5_000));
        mall.reply(redeemed(order, 5_000));
        var completed = mall.awaitOutcomes(2, order, OrderCompleted.class);

        assertThat(commands.stream().distinct()).hasSize(1);
        assertThat(redeems.stream().distinct()).hasSize(1);
        assertThat(completed.stream().distinct()).hasSize(1);
        assertThat(saga(order).version()).isEqualTo(3);
    }

    @Test
    void a_stale_reply_is_logged_and_changes_nothing() {
        var order = mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        var before = saga(order);

        // Of a step that the order does not have, of a later step, and of a compensation.
        for (SagaReply stray : List.of(redeemed(order, 9_000), lost(order), released(order))) {
            mall.reply(stray);
        }

        await().until(() ->
                kindsOfLog(order).stream().filter(LogEntry.Kind.STALE_REPLY::equals).count() == 3);
        assertThat(saga(order)).isEqualTo(before);
        assertThat(mall.outcomes(order)).hasSize(1);
        assertThat(kindsOfCommands(order)).containsExactly(ReserveStock.class);
    }

    @Test
    void a_reply_after_the_cancellation_does_not_revive_the_order() {
        var order = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());
        mall.publish(mall.cancelRequest(order));
        mall.awaitCommand(order, ReleaseStock.class);

        mall.reply(mall.reserved(order));
        mall.reply(released(order));

        mall.awaitOutcome(order, OrderCanceled.class);
        assertThat(mall.outcomes(order)).hasOnlyElementsOfType(OrderCanceled.class);
        assertThat(kindsOfLog(order)).contains(LogEntry.Kind.STALE_REPLY);
    }

    @Test
    void an_older_event_changes_nothing() {
        var order = mall.bringTo(SagaState.COMMIT_STOCK, mall.anOrder());
        var before = saga(order);

        // The saga has already used an event of this version.
        mall.publish(mall.timedOut(order));

        mall.awaitCommands(2, order, CommitStock.class);
        assertThat(saga(order)).isEqualTo(before);
    }

    // Helpers.

    /// Confirms the compensation of each step, in exactly this order.
    private void confirmCompensations(OrderPlaced order, List<Class<? extends Message>> undoing) {
        for (var undo : undoing) {
            mall.awaitCommand(order, undo);
            assertThat(mall.outcomes(order)).noneMatch(OrderCanceled.class::isInstance);
            assertThat(undoes(order))
                    .as("one at a time")
                    .containsExactlyInAnyOrderElementsOf(
                            undoing.subList(0, undoing.indexOf(undo) + 1));
            mall.reply(replyTo(order, undo));
        }
    }

    private static SagaReply replyTo(OrderPlaced order, Class<? extends Message> undo) {
        return undo == ReturnStock.class
                ? returned(order)
                : undo == ReturnCoupon.class ? couponReturned(order) : released(order);
    }

    private List<Class<?>> undoes(OrderPlaced order) {
        var undoes = List.of(ReturnStock.class, ReturnCoupon.class, ReleaseStock.class);
        return kindsOfCommands(order).stream().filter(undoes::contains).toList();
    }

    private List<Class<?>> kindsOfCommands(OrderPlaced order) {
        Stream<Message> commands = mall.commands(order).stream();
        return commands.<Class<?>>map(Object::getClass).toList();
    }

    private List<LogEntry.Kind> kindsOfLog(OrderPlaced order) {
        return queries.log(order.orderId()).stream().map(LogEntry::kind).toList();
    }

    private Saga saga(OrderPlaced order) {
        return queries.find(order.orderId()).orElseThrow().saga();
    }
}
