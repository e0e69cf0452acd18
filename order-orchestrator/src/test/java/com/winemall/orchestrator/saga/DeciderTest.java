package com.winemall.orchestrator.saga;

import static com.winemall.orchestrator.OtherServices.committed;
import static com.winemall.orchestrator.OtherServices.couponReturned;
import static com.winemall.orchestrator.OtherServices.redeemed;
import static com.winemall.orchestrator.OtherServices.released;
import static com.winemall.orchestrator.saga.SagaFixtures.NOON;
import static com.winemall.orchestrator.saga.SagaFixtures.PAYMENT_WINDOW;
import static com.winemall.orchestrator.saga.SagaFixtures.TIMES;
import static com.winemall.orchestrator.saga.SagaFixtures.WINE;
import static com.winemall.orchestrator.saga.SagaFixtures.anOrder;
import static com.winemall.orchestrator.saga.SagaFixtures.anOrderFromTheLineOfASale;
import static com.winemall.orchestrator.saga.SagaFixtures.anOrderOf;
import static com.winemall.orchestrator.saga.SagaFixtures.anOrderThatWaits;
import static com.winemall.orchestrator.saga.SagaFixtures.anOrderThatWaitsWithCoupon;
import static com.winemall.orchestrator.saga.SagaFixtures.anOrderWithCoupon;
import static com.winemall.orchestrator.saga.SagaFixtures.command;
import static com.winemall.orchestrator.saga.SagaFixtures.reserved;
import static com.winemall.orchestrator.saga.SagaFixtures.sent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Message;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponCommand.CheckCoupon;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.CouponReply.CouponChecked;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponRejected;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockCommitRejected;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockReturned;
import com.winemall.contracts.reply.StockReply.StockSoldAtPos;
import com.winemall.orchestrator.saga.SagaMessage.EventReceived;
import com.winemall.orchestrator.saga.SagaMessage.OperatorAction;
import com.winemall.orchestrator.saga.SagaMessage.OperatorRequest;
import com.winemall.orchestrator.saga.SagaMessage.ReplyReceived;
import com.winemall.orchestrator.saga.SagaMessage.Timeout;
import com.winemall.orchestrator.saga.Stage.Milestone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeciderTest {

    private final Decider decider = new Decider(TIMES, new ChargeSettings(100));

    private Instant now = NOON;

    // Forward.

    @Test
    void a_new_order_reserves_stock_first() {
        var order = anOrder();

        var decision = decider.start(order, NOON);

        assertThat(decision.saga().state()).isEqualTo(SagaState.CHECK_STOCK);
        assertThat(decision.messages())
                .containsExactly(
                        new ReserveStock(
                                command(order, "check-stock", "forward"),
                                order.orderId(),
                                order.customerId(),
                                order.lines(),
                                order.whenOutOfStock(),
                                null,
                                order.waitUntil(),
                                null));
        assertThat(kinds(decision)).containsExactly(LogEntry.Kind.PLACED, LogEntry.Kind.COMMAND);
    }

    @Test
    void an_order_that_is_claimed_before_it_has_stock_keeps_its_price_terms() {
        var request = new PriceRequest(List.of(), List.of(), true);
        var order = anOrder().withPriceRequest(request).withAgreedPriceTerms(PriceTerms.NONE);
        var owner = new CustomerId(new UUID(0, 77));

        var claimed =
                event(started(order), new OrderEvent.OrderClaimed(order.orderId(), 2, owner, NOON));

        assertThat(claimed.saga().order().customerId()).isEqualTo(owner);
        assertThat(claimed.saga().order().priceRequest()).isEqualTo(request);
        assertThat(claimed.saga().order().agreedPriceTerms()).isEqualTo(PriceTerms.NONE);
    }

    @Test
    void an_order_of_a_sale_reserves_units_of_the_sale() {
        var saleId = new SaleId(new UUID(0, 4));

        var decision = decider.start(anOrderOf(saleId), NOON);

        assertThat(decision.messages())
                .singleElement()
                .isInstanceOfSatisfying(
                        ReserveStock.class, it -> assertThat(it.saleId()).isEqualTo(saleId));
    }

    @Test
    void reserved_stock_completes_an_order_without_a_coupon() {
        var order = anOrder();

        var decision = reply(started(order), reserved(order));

        assertThat(decision.saga().state()).isEqualTo(SagaState.ORDER_COMPLETED);
        assertThat(decision.messages())
                .containsExactly(
                        new OrderCompleted(
                                order.orderId(),
                                2,
                                order.customerId(),
                                List.of(
                                        new PricedLine(
                                                WINE, LocalizedText.of("Almaviva"), 30_000, 2)),
                                null,
                                60_000,
                                0,
                                60_000,
                                false,
                                NOON.plus(PAYMENT_WINDOW),
                                null,
                                null,
                                null,
                                null,
                                null,
                                null));
    }

    @Test
    void the_coupon_is_redeemed_for_the_subtotal() {
        var order = anOrderWithCoupon();

        var decision = reply(started(order), reserved(order));

        assertThat(decision.saga().state()).isEqualTo(SagaState.APPLY_COUPON);
        assertThat(decision.messages())
                .containsExactly(
                        new RedeemCoupon(
                                command(order, "apply-coupon", "forward"),
                                order.orderId(),
                                order.customerId(),
                                null,
                                order.promoCode(),
                                60_000,
                                List.of(
                                        new CouponCommand.DiscountableLine(
                                                order.lines().getFirst().productId(),
                                                null,
                                                60_000,
                                                true))));
    }

    @ParameterizedTest
    @CsvSource({"5000, true", "59999, false"})
    void the_order_gets_the_terms_of_its_code_unless_a_remainder_was_waived(
            long discount, boolean hasTerms) {
        var order = anOrderWithCoupon();
        var terms = new PromoCodeTerms(100, discount, WineSelection.ALL, false);
        var command = command(order, "apply-coupon", "forward");

        var decision =
                reply(
                        withCouponRequested(order),
                        new CouponRedeemed(command, order.orderId(), discount, null, null, terms));

        assertThat(outcome(decision, OrderCompleted.class).priceTerms())
                .isEqualTo(hasTerms ? PriceTerms.NONE.withPromoCode(terms) : null);
    }

    @Test
    void the_discount_reduces_the_total() {
        var order = anOrderWithCoupon();

        var decision = reply(withCouponRequested(order), redeemed(order, 5_000));

        assertThat(outcome(decision, OrderCompleted.class).total()).isEqualTo(55_000);
        assertThat(outcome(decision, OrderCompleted.class).discount()).isEqualTo(5_000);
    }

    @ParameterizedTest
    @CsvSource({", 63000", "60001, 63000", "60000, 60000"})
    void delivery_is_free_from_a_subtotal_on(Long freeFrom, long total) {
        var order = sent(anOrder(), freeFrom);

        var decision = reply(started(order), reserved(order));

        assertThat(outcome(decision, OrderCompleted.class).total()).isEqualTo(total);
        assertThat(outcome(decision, OrderCompleted.class).subtotal()).isEqualTo(60_000);
    }

    @Test
    void a_case_is_delivered_at_the_price_of_its_bottles() {
        var prices = List.of(new DeliveryPrice(6, 6_000), new DeliveryPrice(12, 9_000));
        var order = SagaFixtures.sentAt(anOrder(), new DeliveryRate("Jeju", prices, null));
        var twoCases =
                new PricedLine(
                        order.lines().getFirst().productId(),
                        LocalizedText.of("Almaviva"),
                        30_000,
                        2,
                        6);

        var decision =
                reply(
                        started(order),
                        new StockReserved(
                                command(order, "check-stock", "forward"),
                                order.orderId(),
                                List.of(twoCases),
                                false,
                                null));

        assertThat(outcome(decision, OrderCompleted.class).total()).isEqualTo(69_000);
    }

    @ParameterizedTest
    @CsvSource({"5000, 58000", "59950, 3050", "60000, 3000"})
    void a_coupon_never_reduces_the_delivery_cost(long discount, long total) {
        var order = sent(anOrderWithCoupon(), 60_001L);

        var decision = reply(withCouponRequested(order), redeemed(order, discount));

        assertThat(outcome(decision, OrderCompleted.class).total()).isEqualTo(total);
        assertThat(outcome(decision, OrderCompleted.class).discount()).isEqualTo(discount);
    }

    @ParameterizedTest
    @CsvSource({"59900, 100", "59901, 0", "60000, 0"})
    void what_is_too_little_to_be_charged_is_waived(long discount, long total) {
        var order = anOrderWithCoupon();

        var decision = reply(withCouponRequested(order), redeemed(order, discount));

        assertThat(outcome(decision, OrderCompleted.class).total()).isEqualTo(total);
        assertThat(outcome(decision, OrderCompleted.class).discount()).isEqualTo(60_000 - total);
    }

    @Test
    void the_stock_is_committed_after_the_authorisation() {
        var order = anOrder();

        var decision = event(completed(order), authorized(order));

        assertThat(decision.saga().state()).isEqualTo(SagaState.COMMIT_STOCK);
        assertThat(decision.messages())
                .containsExactly(
                        new CommitStock(
                                command(order, "commit-stock", "forward"),
                                order.orderId(),
                                order.lines()));
    }

    @Test
    void committed_stock_is_published_for_the_capture() {
        var order = anOrder();

        var decision = reply(committing(order), committed(order));

        assertThat(decision.saga().state()).isEqualTo(SagaState.ORDER_PAID);
        assertThat(decision.messages())
                .containsExactly(new OrderStockCommitted(order.orderId(), 4, order.customerId()));
    }

    // In the backorder queue.

    @Test
    void an_order_that_may_wait_becomes_a_backorder() {
        var order = anOrderThatWaits();

        var decision = reply(started(order), awaited(order, 3));

        assertThat(decision.saga().state()).isEqualTo(SagaState.AWAIT_STOCK);
        assertThat(decision.messages())
                .containsExactly(
                        new OrderBackordered(
                                order.orderId(),
                                2,
                                order.customerId(),
                                WINE,
                                LocalizedText.of("Almaviva"),
                                3,
                                order.waitUntil()));
    }

    @Test
    void a_filled_backorder_gets_the_unattended_payment_window() {
        var order = anOrderThatWaits();
        var waiting = reply(started(order), awaited(order, 1)).saga();
        now = NOON.plus(Duration.ofHours(3));

        var decision = reply(waiting, served(order));

        var completed = outcome(decision, OrderCompleted.class);
        assertThat(completed.reservedAfterWait()).isTrue();
        assertThat(completed.unattended()).isTrue();
        assertThat(completed.paymentDueAt()).isEqualTo(now.plus(order.unattendedPaymentWindow()));
    }

    @Test
    void an_order_from_the_waitlist_of_a_sale_gets_the_unattended_payment_window() {
        var order = anOrderFromTheLineOfASale();

        var decision = reply(started(order), reserved(order));

        var completed = outcome(decision, OrderCompleted.class);
        assertThat(completed.reservedAfterWait()).isTrue();
        assertThat(completed.unattended()).isTrue();
        assertThat(completed.paymentDueAt()).isEqualTo(now.plus(order.unattendedPaymentWindow()));
    }

    @Test
    void a_long_window_does_not_end_at_night() {
        var order = SagaFixtures.withADayToPay(anOrderThatWaits());
        var start = decider.start(order, NOON);

        var waiting = reply(start.saga(), awaited(order, 1)).saga();
        now = Instant.parse("2026-03-01T22:05:00+09:00");

        var decision = reply(waiting, served(order));

        var morning = Instant.parse("2026-03-03T09:00:00+09:00");
        assertThat(outcome(decision, OrderCompleted.class).paymentDueAt()).isEqualTo(morning);
        assertThat(decision.saga().dueAt()).isEqualTo(morning.plus(TIMES.margin()));
    }

    @Test
    void a_coupon_is_checked_before_its_order_may_wait() {
        var order = anOrderThatWaitsWithCoupon();

        var decision = decider.start(order, NOON);

        assertThat(decision.saga().state()).isEqualTo(SagaState.CHECK_COUPON);
        assertThat(only(decision))
                .isEqualTo(
                        new CheckCoupon(
                                command(order, "check-coupon", "forward"),
                                order.orderId(),
                                order.customerId(),
                                null,
                                Objects.requireNonNull(order.promoCode())));
        assertThat(only(reply(decision.saga(), checked(order)))).isInstanceOf(ReserveStock.class);
    }

    @Test
    void a_wrong_coupon_ends_the_order_before_it_waits() {
        var order = anOrderThatWaitsWithCoupon();
        var rejected =
                new CouponRejected(
                        command(order, "check-coupon", "forward"),
                        order.orderId(),
                        PromoCodeProblem.UNKNOWN);

        var canceled = outcome(reply(started(order), rejected), OrderCanceled.class);

        assertThat(canceled.reason()).isEqualTo(CancelReason.PROMO_CODE_REJECTED);
        assertThat(canceled.promoCodeProblem()).isEqualTo(PromoCodeProblem.UNKNOWN);
    }

    @Test
    void an_order_cancelled_while_its_coupon_is_checked_has_nothing_to_compensate() {
        var order = anOrderThatWaitsWithCoupon();

        var decision = event(started(order), cancelRequest(order));

        assertThat(only(decision)).isInstanceOf(OrderCanceled.class);
        assertThat(reply(decision.saga(), checked(order)).saga()).isEqualTo(decision.saga());
    }

    @Test
    void an_order_whose_coupon_ran_out_while_it_was_backordered_is_served_at_the_full_price() {
        var order = anOrderThatWaitsWithCoupon();
        var waiting = reply(reply(started(order), checked(order)).saga(), awaited(order, 1)).saga();
        var served = reply(waiting, served(order)).saga();
        var rejected =
                new CouponRejected(
                        command(order, "apply-coupon", "forward"),
                        order.orderId(),
                        PromoCodeProblem.EXPIRED);

        var decision = reply(served, rejected);

        var completed = outcome(decision, OrderCompleted.class);
        assertThat(completed.discount()).isZero();
        assertThat(completed.total()).isEqualTo(60_000);
        assertThat(completed.promoCode()).isEqualTo(order.promoCode());
        // The rejected coupon needs no compensation.
        assertThat(only(event(decision.saga(), cancelRequest(order))))
                .isInstanceOf(ReleaseStock.class);
    }

    @Test
    void stock_may_be_reserved_before_the_backorder_position_arrives() {
        var order = anOrderThatWaits();

        var served = reply(started(order), served(order));
        var late = reply(served.saga(), awaited(order, 1));

        assertThat(served.saga().state()).isEqualTo(SagaState.ORDER_COMPLETED);
        assertThat(late.saga()).isEqualTo(served.saga());
    }

    @Test
    void an_expired_wait_cancels_the_order_without_compensation() {
        var order = anOrderThatWaits();
        var waiting = reply(started(order), awaited(order, 1)).saga();

        var decision =
                reply(
                        waiting,
                        new StockRejected(
                                command(order, "check-stock", "forward"),
                                order.orderId(),
                                CancelReason.WAIT_EXPIRED,
                                List.of()));

        assertThat(decision.saga().state()).isEqualTo(SagaState.ORDER_CANCELED);
        assertThat(outcome(decision, OrderCanceled.class).reason())
                .isEqualTo(CancelReason.WAIT_EXPIRED);
    }

    // Rejected commands.

    @Test
    void missing_stock_cancels_the_order_with_its_shortages() {
        var order = anOrder();
        var shortage = new Shortage(WINE, LocalizedText.of("Almaviva"), 2, 1);

        var decision =
                reply(
                        started(order),
                        new StockRejected(
                                command(order, "check-stock", "forward"),
                                order.orderId(),
                                CancelReason.STOCK_OUT,
                                List.of(shortage)));

        assertThat(decision.messages())
                .containsExactly(
                        new OrderCanceled(
                                order.orderId(),
                                2,
                                order.customerId(),
                                CancelReason.STOCK_OUT,
                                List.of(shortage),
                                null,
                                null,
                                NOON));
    }

    @Test
    void the_words_for_the_customer_reach_the_outcome_beside_the_note() {
        var order = anOrder();
        var id = order.orderId();
        var requests =
                List.<SagaMessage>of(
                        new OperatorRequest(
                                id, OperatorAction.CANCEL, "Kim", "fraud?", "Please call us."),
                        new EventReceived(
                                new OrderCancelRequested(
                                        id,
                                        2,
                                        CancelReason.OPERATOR,
                                        "fraud?",
                                        NOON,
                                        null,
                                        "Please call us.")));

        for (var request : requests) {
            var undoing = decider.decide(started(order), request, now).saga();
            var ended =
                    reply(
                            undoing,
                            new StockReleased(command(order, "check-stock", "compensate"), id));

            assertThat(ended.messages())
                    .singleElement()
                    .extracting("note", "message")
                    .containsExactly("fraud?", "Please call us.");
        }
    }

    @Test
    void a_rejected_coupon_releases_the_stock() {
        var order = anOrderWithCoupon();
        var rejected =
                reply(
                        withCouponRequested(order),
                        new CouponRejected(
                                command(order, "apply-coupon", "forward"),
                                order.orderId(),
                                PromoCodeProblem.EXPIRED));

        var ended = reply(rejected.saga(), released(order));

        assertThat(rejected.saga().state()).isEqualTo(SagaState.ROLLBACK_STOCK);
        assertThat(rejected.messages())
                .containsExactly(
                        new ReleaseStock(
                                command(order, "check-stock", "compensate"),
                                order.orderId(),
                                order.lines()));
        var canceled = outcome(ended, OrderCanceled.class);
        assertThat(canceled.reason()).isEqualTo(CancelReason.PROMO_CODE_REJECTED);
        assertThat(canceled.promoCodeProblem()).isEqualTo(PromoCodeProblem.EXPIRED);
    }

    @Test
    void lost_stock_returns_the_coupon_and_releases_the_rest() {
        var order = anOrderWithCoupon();
        var committing = event(completed(order), authorized(order)).saga();

        var lost =
                reply(
                        committing,
                        new StockCommitRejected(
                                command(order, "commit-stock", "forward"), order.orderId()));
        var afterCouponReturn = reply(lost.saga(), couponReturned(order));
        var ended = reply(afterCouponReturn.saga(), released(order));

        assertThat(only(lost)).isInstanceOf(ReturnCoupon.class);
        assertThat(only(afterCouponReturn)).isInstanceOf(ReleaseStock.class);
        assertThat(outcome(ended, OrderCanceled.class).reason()).isEqualTo(CancelReason.STOCK_LOST);
    }

    @Test
    void an_order_whose_bottle_was_sold_at_the_pos_is_compensated_once() {
        var order = anOrderWithCoupon();
        var news = new StockSoldAtPos(command(order, "check-stock", "forward"), order.orderId());

        var taken = reply(completed(order), news);
        var again = reply(taken.saga(), news);
        var ended = reply(reply(again.saga(), couponReturned(order)).saga(), released(order));

        assertThat(only(again)).isInstanceOf(ReturnCoupon.class).isEqualTo(only(taken));
        assertThat(again.saga()).isEqualTo(taken.saga());
        assertThat(outcome(ended, OrderCanceled.class).reason())
                .isEqualTo(CancelReason.SOLD_AT_POS);
    }

    @Test
    void a_sale_at_the_pos_also_ends_an_order_that_is_being_paid() {
        var order = anOrderWithCoupon();
        var committing = event(completed(order), authorized(order)).saga();

        var taken =
                reply(
                        committing,
                        new StockSoldAtPos(
                                command(order, "commit-stock", "forward"), order.orderId()));

        assertThat(taken.saga().state()).isEqualTo(SagaState.ROLLBACK_COMMIT);
        assertThat(taken.saga().cancelReason()).isEqualTo(CancelReason.SOLD_AT_POS);
    }

    // Cancellation.

    @Test
    void an_unpaid_order_is_compensated_in_reverse_order() {
        var order = anOrderWithCoupon();

        var timedOut =
                event(
                        completed(order),
                        new PaymentTimedOut(order.orderId(), 2, NOON.plus(PAYMENT_WINDOW)));
        var afterCouponReturn = reply(timedOut.saga(), couponReturned(order));
        var ended = reply(afterCouponReturn.saga(), released(order));

        assertThat(only(timedOut)).isInstanceOf(ReturnCoupon.class);
        assertThat(only(afterCouponReturn)).isInstanceOf(ReleaseStock.class);
        assertThat(outcome(ended, OrderCanceled.class).reason())
                .isEqualTo(CancelReason.PAYMENT_TIMEOUT);
        assertThat(ended.saga().startedSteps()).isEmpty();
    }

    @Test
    void a_cancellation_also_compensates_the_pending_step() {
        var order = anOrderWithCoupon();

        var cancelled = event(withCouponRequested(order), cancelRequest(order));

        assertThat(cancelled.saga().state()).isEqualTo(SagaState.ROLLBACK_COUPON);
        assertThat(only(cancelled)).isInstanceOf(ReturnCoupon.class);
    }

    @Test
    void a_paid_order_that_is_cancelled_returns_its_units_first() {
        var order = anOrder();
        var paid = reply(committing(order), committed(order)).saga();

        var cancelled =
                event(
                        paid,
                        new OrderCancelRequested(
                                order.orderId(),
                                9,
                                CancelReason.CUSTOMER_REQUEST,
                                null,
                                NOON,
                                null));
        var returned =
                reply(
                        cancelled.saga(),
                        new StockReturned(
                                command(order, "commit-stock", "compensate"), order.orderId()));

        assertThat(only(cancelled)).isInstanceOf(ReturnStock.class);
        assertThat(only(returned)).isInstanceOf(ReleaseStock.class);
    }

    @Test
    void a_cancellation_during_compensation_does_not_change_the_reason() {
        var order = anOrder();
        var undoing = event(completed(order), new PaymentTimedOut(order.orderId(), 2, NOON)).saga();

        var decision = event(undoing, cancelRequest(order));

        assertThat(decision.messages()).isEmpty();
        assertThat(decision.saga().cancellation().reason()).isEqualTo(CancelReason.PAYMENT_TIMEOUT);
    }

    @Test
    void a_cancellation_counts_even_if_the_refund_arrived_before_it() {
        var order = anOrder();
        var paid = reply(committing(order), committed(order)).saga();
        var refunded =
                event(
                                paid,
                                new OrderRefunded(
                                        order.orderId(),
                                        7,
                                        order.customerId(),
                                        60_000,
                                        NOON,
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
                                        null))
                        .saga();

        var cancelled = event(refunded, cancelRequest(order));

        assertThat(refunded.state()).isEqualTo(SagaState.ORDER_PAID);
        assertThat(cancelled.saga().state()).isEqualTo(SagaState.ROLLBACK_COMMIT);
        assertThat(cancelled.saga().orderVersion()).isEqualTo(7);
        assertThat(only(cancelled)).isInstanceOf(ReturnStock.class);
    }

    /// An abandoned payment may be charged and refunded after the deadline.
    @Test
    void a_missed_deadline_counts_even_if_a_refund_arrived_before_it() {
        var order = anOrder();
        var refunded =
                event(
                        completed(order),
                        new OrderRefunded(
                                order.orderId(),
                                7,
                                order.customerId(),
                                60_000,
                                NOON,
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
                                null));

        var ended = event(refunded.saga(), new PaymentTimedOut(order.orderId(), 6, NOON));

        assertThat(ended.saga().cancellation().reason()).isEqualTo(CancelReason.PAYMENT_TIMEOUT);
    }

    @Test
    void an_old_cancellation_during_compensation_resends_the_command() {
        var order = anOrder();
        var undoing = event(completed(order), cancelRequest(order));

        var again = event(undoing.saga(), cancelRequest(order));

        assertThat(again.verdict()).isEqualTo(Decision.Verdict.DUPLICATE);
        assertThat(again.saga()).isEqualTo(undoing.saga());
        assertThat(again.messages()).isEqualTo(undoing.messages());
    }

    @Test
    void a_failed_capture_returns_the_units() {
        var order = anOrder();
        var paid = reply(committing(order), committed(order)).saga();

        var decision =
                event(
                        paid,
                        new OrderCancelRequested(
                                order.orderId(), 3, CancelReason.OVERDUE, null, NOON, null));

        assertThat(only(decision)).isInstanceOf(ReturnStock.class);
        assertThat(decision.saga().cancellation().reason()).isEqualTo(CancelReason.OVERDUE);
    }

    // No reply.

    @Test
    void a_command_without_a_reply_is_sent_again_with_the_same_id_and_growing_delays() {
        var order = anOrder();
        var saga = started(order);
        var first = saga.dueAt();

        now = first;
        var second = due(saga);
        now = second.saga().dueAt();
        var third = due(second.saga());

        assertThat(Duration.between(NOON, first)).isEqualTo(Duration.ofSeconds(5));
        assertThat(Duration.between(first, second.saga().dueAt()))
                .isEqualTo(Duration.ofSeconds(10));
        assertThat(Duration.between(now, third.saga().dueAt())).isEqualTo(Duration.ofSeconds(20));
        assertThat(third.messages()).isEqualTo(decider.start(order, NOON).messages());
        assertThat(kinds(third)).containsExactly(LogEntry.Kind.RESENT);
    }

    @Test
    void no_command_is_sent_again_before_the_timeout() {
        var saga = started(anOrder());
        now = saga.dueAt().minusMillis(1);

        assertThat(due(saga).verdict()).isEqualTo(Decision.Verdict.STALE);
    }

    @Test
    void a_step_without_a_reply_is_retried_for_as_long_as_it_takes() {
        var order = anOrderWithCoupon();
        var saga = withCouponRequested(order);

        while (now.isBefore(NOON.plus(Duration.ofDays(1)))) {
            now = saga.dueAt();
            saga = due(saga).saga();
        }

        assertThat(saga.state()).isEqualTo(SagaState.APPLY_COUPON);
    }

    @Test
    void a_late_reply_leaves_the_whole_payment_window() {
        var order = anOrder();
        var saga = started(order);
        now = NOON.plus(Duration.ofHours(4));

        var decision = reply(saga, reserved(order));

        assertThat(outcome(decision, OrderCompleted.class))
                .extracting(OrderCompleted::paymentDueAt, OrderCompleted::unattended)
                .containsExactly(now.plus(PAYMENT_WINDOW), null);
    }

    @Test
    void compensation_is_retried_until_it_succeeds() {
        var order = anOrder();
        var saga = event(completed(order), new PaymentTimedOut(order.orderId(), 2, NOON)).saga();

        for (int i = 0; i < 1_000; i++) {
            now = saga.dueAt();
            var decision = due(saga);
            assertThat(only(decision)).isInstanceOf(ReleaseStock.class);
            saga = decision.saga();
        }

        assertThat(saga.pending().attempts()).isEqualTo(1_001);
        assertThat(Duration.between(now, saga.dueAt())).isEqualTo(TIMES.replyTimeoutMax());
    }

    @Test
    void an_outcome_without_a_reaction_is_published_again() {
        var order = anOrder();
        var saga = completed(order);
        now = saga.dueAt();

        var decision = due(saga);

        assertThat(now).isEqualTo(NOON.plus(PAYMENT_WINDOW).plus(TIMES.margin()));
        assertThat(only(decision)).isInstanceOf(OrderCompleted.class);
    }

    @Test
    void more_time_to_pay_moves_the_deadline_and_the_reminder_of_order_service() {
        var order = anOrder();
        var later = NOON.plus(PAYMENT_WINDOW.multipliedBy(2));

        var decision = event(completed(order), extended(order, later));

        assertThat(decision.messages()).isEmpty();
        assertThat(decision.saga().paymentDueAt()).isEqualTo(later);
        assertThat(decision.saga().dueAt()).isEqualTo(later.plus(TIMES.margin()));
        now = later;
        assertThat(due(decision.saga()).verdict()).isEqualTo(Decision.Verdict.STALE);
    }

    // Duplicate, late and unexpected messages.

    @Test
    void a_duplicate_reply_only_resends_the_resulting_command() {
        var order = anOrderWithCoupon();
        var first = reply(started(order), reserved(order));

        var again = reply(first.saga(), reserved(order));

        assertThat(again.saga()).isEqualTo(first.saga());
        assertThat(again.messages()).isEqualTo(first.messages());
        assertThat(kinds(again)).containsExactly(LogEntry.Kind.STALE_REPLY);
    }

    @Test
    void a_duplicate_order_only_resends_the_command() {
        var order = anOrder();
        var saga = started(order);

        var again = event(saga, order);

        assertThat(again.saga()).isEqualTo(saga);
        assertThat(again.messages()).isEqualTo(decider.start(order, NOON).messages());
    }

    @Test
    void a_late_reply_to_a_step_in_compensation_is_stale() {
        var order = anOrderWithCoupon();
        var undoing = event(withCouponRequested(order), cancelRequest(order)).saga();

        var late = reply(undoing, redeemed(order, 5_000));

        assertThat(late.saga()).isEqualTo(undoing);
        assertThat(late.messages()).isEmpty();
        assertThat(kinds(late)).containsExactly(LogEntry.Kind.STALE_REPLY);
    }

    @Test
    void a_redelivered_message_resends_the_outcome() {
        var order = anOrder();
        var completed = reply(started(order), reserved(order));

        var again = reply(completed.saga(), reserved(order));

        assertThat(again.messages()).isEqualTo(completed.messages());
    }

    @Test
    void a_payment_before_the_order_is_completed_is_impossible() {
        var order = anOrder();

        assertThatThrownBy(() -> event(started(order), authorized(order)))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void an_authorisation_after_the_cancellation_resends_the_outcome() {
        var order = anOrder();
        var ended =
                reply(event(completed(order), cancelRequest(order)).saga(), released(order)).saga();

        var decision = event(ended, new PaymentAuthorized(order.orderId(), 8, NOON));

        assertThat(only(decision)).isInstanceOf(OrderCanceled.class);
    }

    // Operators.

    @Test
    void an_operator_can_retry() {
        var order = anOrder();
        var saga = started(order);

        var decision = operator(saga, OperatorAction.RETRY);

        assertThat(only(decision)).isInstanceOf(ReserveStock.class);
        assertThat(decision.saga().pending().attempts()).isEqualTo(2);
        assertThat(decision.log())
                .anySatisfy(entry -> {
                    assertThat(entry.kind()).isEqualTo(LogEntry.Kind.OPERATOR);
                    assertThat(entry.actor()).isEqualTo("Kim");
                    assertThat(entry.note()).isEqualTo("RETRY: because");
                });
    }

    @Test
    void an_operators_cancellation_also_compensates_the_pending_step() {
        var order = anOrderWithCoupon();

        var decision = operator(withCouponRequested(order), OperatorAction.CANCEL);

        assertThat(only(decision)).isInstanceOf(ReturnCoupon.class);
        assertThat(decision.saga().cancellation().reason()).isEqualTo(CancelReason.OPERATOR);
        assertThat(decision.saga().cancellation().note()).isEqualTo("because");
    }

    @Test
    void an_unresponsive_participant_is_compensated_last() {
        var order = anOrderWithCoupon();
        var saga = withCouponRequested(order);
        now = saga.dueAt();
        saga = due(saga).saga();

        var cancelled = operator(saga, OperatorAction.CANCEL);
        var late = reply(cancelled.saga(), redeemed(order, 5_000));
        var released = reply(cancelled.saga(), released(order));
        var ended = reply(released.saga(), couponReturned(order));

        assertThat(only(cancelled)).isInstanceOf(ReleaseStock.class);
        assertThat(late.verdict()).isEqualTo(Decision.Verdict.STALE);
        assertThat(only(released)).isInstanceOf(ReturnCoupon.class);
        assertThat(only(ended)).isInstanceOf(OrderCanceled.class);
    }

    @Test
    void a_completed_order_is_not_cancelled_through_its_saga() {
        var decision = operator(completed(anOrder()), OperatorAction.CANCEL);

        assertThat(decision.verdict()).isEqualTo(Decision.Verdict.REJECTED);
    }

    @Test
    void a_paused_saga_handles_messages_and_sends_none_until_it_is_resumed() {
        var order = anOrderWithCoupon();
        var paused = operator(started(order), OperatorAction.PAUSE).saga();

        var afterReply = reply(paused, reserved(order));
        now = NOON.plusSeconds(30);
        var notDue = due(afterReply.saga());
        var resumed = operator(afterReply.saga(), OperatorAction.RESUME);

        assertThat(afterReply.saga().state()).isEqualTo(SagaState.APPLY_COUPON);
        assertThat(afterReply.messages()).isEmpty();
        assertThat(notDue.messages()).isEmpty();
        assertThat(only(resumed)).isInstanceOf(RedeemCoupon.class);
        assertThat(resumed.saga().pending().attempts()).isEqualTo(1);
    }

    @Test
    void cancelling_a_paused_saga_resumes_it() {
        var paused = operator(started(anOrder()), OperatorAction.PAUSE).saga();

        var cancelled = operator(paused, OperatorAction.CANCEL);

        assertThat(cancelled.saga().paused()).isFalse();
        assertThat(cancelled.messages()).hasSize(1);
    }

    @Test
    void a_duplicate_order_resends_no_command_of_a_paused_saga() {
        var order = anOrder();
        var paused = operator(started(order), OperatorAction.PAUSE).saga();

        var again = event(paused, order);

        assertThat(again.verdict()).isEqualTo(Decision.Verdict.DUPLICATE);
        assertThat(again.messages()).isEmpty();
    }

    @Test
    void a_paused_saga_has_no_timeout() {
        var order = anOrderThatWaits();
        var paused = operator(started(order), OperatorAction.PAUSE).saga();

        var backordered = reply(paused, awaited(order, 1)).saga();
        var served = reply(backordered, served(order)).saga();
        var resumed = operator(served, OperatorAction.RESUME).saga();

        assertThat(backordered.dueAt()).isNull();
        assertThat(served.state()).isEqualTo(SagaState.ORDER_COMPLETED);
        assertThat(served.dueAt()).isNull();
        assertThat(resumed.dueAt()).isNotNull();
    }

    @Test
    void a_saga_that_ends_is_no_longer_paused() {
        var order = anOrder();
        var undoing = event(completed(order), cancelRequest(order)).saga();
        var committing = operator(committing(order), OperatorAction.PAUSE).saga();

        var canceled = reply(operator(undoing, OperatorAction.PAUSE).saga(), released(order));
        var paid = reply(committing, committed(order));

        assertThat(only(canceled)).isInstanceOf(OrderCanceled.class);
        assertThat(canceled.saga().paused()).isFalse();
        assertThat(only(paid)).isInstanceOf(OrderStockCommitted.class);
        assertThat(paid.saga().paused()).isFalse();
    }

    // The definition.

    @Test
    void a_saga_keeps_its_steps_when_a_newer_definition_has_another_one() {
        var present = PlaceOrderSaga.definitions().getLast();
        List<Stage> stages = new ArrayList<>(present.stages());
        stages.add(
                stages.indexOf(present.step("check-stock")) + 1,
                step("wrap", Step.Kind.COMPENSATABLE));
        var newer =
                new SagaDefinition(
                        present.name(), present.version() + 1, stages, present.canceled());
        var updated = new Decider(List.of(present, newer), TIMES, new ChargeSettings(100));
        var order = anOrder();
        var stock = new ReplyReceived(reserved(order));

        var running = updated.decide(started(order), stock, now).saga();
        var fresh = updated.decide(updated.start(order, now).saga(), stock, now).saga();

        assertThat(running.state()).isEqualTo(SagaState.ORDER_COMPLETED);
        assertThat(fresh.definitionVersion()).isEqualTo(newer.version());
        assertThat(fresh.startedSteps()).containsExactly("check-stock", "wrap");
    }

    @Test
    void the_saga_has_these_steps_in_order() {
        var steps = PlaceOrderSaga.definitions().getLast().steps();

        assertThat(steps)
                .extracting(Step::name, Step::kind, step -> step.participant().group())
                .containsExactly(
                        tuple("check-coupon", Step.Kind.CHECK, "coupon-service.redemption"),
                        tuple("check-stock", Step.Kind.COMPENSATABLE, "product-service.stock"),
                        tuple("apply-coupon", Step.Kind.COMPENSATABLE, "coupon-service.redemption"),
                        tuple("commit-stock", Step.Kind.PIVOT, "product-service.stock"));
    }

    @Test
    void a_definition_with_a_rejectable_step_after_its_pivot_is_invalid() {
        var steps =
                List.<Stage>of(
                        step("pay", Step.Kind.PIVOT),
                        step("gift", Step.Kind.COMPENSATABLE),
                        new Milestone(SagaState.ORDER_PAID, DeciderTest::noOutcome));
        var canceled = new Milestone(SagaState.ORDER_CANCELED, DeciderTest::noOutcome);

        assertThatThrownBy(() -> new SagaDefinition("wrong", 1, steps, canceled))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("after its pivot");
    }

    private static Step step(String name, Step.Kind kind) {
        return Step.named(name, kind, new Participant("shop", name))
                .sends(
                        (_, id) -> new CommitStock(id, anOrder().orderId(), List.of()),
                        SagaState.COMMIT_STOCK)
                .compensatedBy(
                        (_, id) -> new ReturnStock(id, anOrder().orderId(), List.of(), null),
                        SagaState.ROLLBACK_COMMIT);
    }

    private static OrderOutcome noOutcome(Saga saga) {
        throw new AssertionError("not called");
    }

    @Test
    void an_authorisation_counts_although_a_later_extension_has_overtaken_it() {
        var order = anOrder();
        var saga =
                event(
                                completed(order),
                                new PaymentExtended(
                                        order.orderId(), 3, NOON.plus(Duration.ofHours(1))))
                        .saga();

        var decision = event(saga, authorized(order));

        assertThat(decision.saga().state()).isEqualTo(SagaState.COMMIT_STOCK);
    }

    @Test
    void an_authorisation_that_is_repeated_with_a_newer_version_gets_the_same_outcome() {
        var order = anOrder();
        var committing = event(completed(order), authorized(order));
        var paid = reply(committing.saga(), committed(order));
        var again = new PaymentAuthorized(order.orderId(), 3, NOON);

        assertThat(event(committing.saga(), again).messages()).isEqualTo(committing.messages());
        assertThat(event(paid.saga(), again).messages()).isEqualTo(paid.messages());
    }

    // Given.

    private Saga started(OrderPlaced order) {
        return decider.start(order, now).saga();
    }

    private Saga withCouponRequested(OrderPlaced order) {
        return reply(started(order), reserved(order)).saga();
    }

    private static PaymentExtended extended(OrderPlaced order, Instant paymentDueAt) {
        return new PaymentExtended(order.orderId(), 2, paymentDueAt);
    }

    private Saga completed(OrderPlaced order) {
        var saga = reply(started(order), reserved(order)).saga();
        return saga.state() == SagaState.APPLY_COUPON
                ? reply(saga, redeemed(order, 5_000)).saga()
                : saga;
    }

    private Saga committing(OrderPlaced order) {
        return event(completed(order), authorized(order)).saga();
    }

    // When.

    private Decision reply(Saga saga, SagaReply reply) {
        return decider.decide(saga, new ReplyReceived(reply), now);
    }

    private Decision event(Saga saga, OrderEvent event) {
        return decider.decide(saga, new EventReceived(event), now);
    }

    private Decision due(Saga saga) {
        return decider.decide(saga, new Timeout(saga.orderId()), now);
    }

    private Decision operator(Saga saga, OperatorAction action) {
        return decider.decide(
                saga, new OperatorRequest(saga.orderId(), action, "Kim", "because", null), now);
    }

    // Then.

    private static Message only(Decision decision) {
        assertThat(decision.messages()).hasSize(1);
        return decision.messages().getFirst();
    }

    private static <T> T outcome(Decision decision, Class<T> type) {
        return type.cast(only(decision));
    }

    private static List<LogEntry.Kind> kinds(Decision decision) {
        return decision.log().stream().map(LogEntry::kind).toList();
    }

    // Messages.

    private static StockReserved served(OrderPlaced order) {
        return new StockReserved(
                command(order, "check-stock", "forward"),
                order.orderId(),
                List.of(new PricedLine(WINE, LocalizedText.of("Almaviva"), 30_000, 2)),
                true,
                null);
    }

    private static StockBackordered awaited(OrderPlaced order, int position) {
        return new StockBackordered(
                command(order, "check-stock", "forward"),
                order.orderId(),
                WINE,
                LocalizedText.of("Almaviva"),
                position,
                order.waitUntil());
    }

    private static CouponChecked checked(OrderPlaced order) {
        return new CouponChecked(command(order, "check-coupon", "forward"), order.orderId());
    }

    private static PaymentAuthorized authorized(OrderPlaced order) {
        return new PaymentAuthorized(order.orderId(), 2, NOON);
    }

    private static OrderCancelRequested cancelRequest(OrderPlaced order) {
        return new OrderCancelRequested(
                order.orderId(), 3, CancelReason.CUSTOMER_REQUEST, null, NOON, null);
    }
}
