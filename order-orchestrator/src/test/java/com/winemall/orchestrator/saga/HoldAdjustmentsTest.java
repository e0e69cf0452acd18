package com.winemall.orchestrator.saga;

import static com.winemall.orchestrator.saga.SagaFixtures.NOON;
import static com.winemall.orchestrator.saga.SagaFixtures.TIMES;
import static com.winemall.orchestrator.saga.SagaFixtures.WINE;
import static com.winemall.orchestrator.saga.SagaFixtures.anOrder;
import static com.winemall.orchestrator.saga.SagaFixtures.command;
import static com.winemall.orchestrator.saga.SagaFixtures.reserved;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockAdjusted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.product.StockCommand.AdjustHold;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.HoldAdjusted;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.orchestrator.saga.SagaMessage.EventReceived;
import com.winemall.orchestrator.saga.SagaMessage.ReplyReceived;
import java.util.List;
import org.junit.jupiter.api.Test;

class HoldAdjustmentsTest {

    private static final List<AdjustedLine> LEFT = List.of(new AdjustedLine(WINE, 1, 0));

    private final Decider decider = new Decider(TIMES, new ChargeSettings(100));
    private final OrderPlaced order = anOrder();
    private final CommandId id = new CommandId(order.orderId() + "/adjust-hold/6");

    @Test
    void an_adjustment_is_passed_on_and_leaves_the_saga_as_it_is() {
        var paid = paid();

        var decision = event(paid, adjusted());

        assertThat(decision.messages())
                .containsExactly(new AdjustHold(id, order.orderId(), 6, LEFT));
        assertThat(decision.saga()).isEqualTo(paid);
        assertThat(event(paid, adjusted()).messages()).isEqualTo(decision.messages());
    }

    @Test
    void the_reply_is_passed_back() {
        var paid = paid();

        var decision = reply(paid, new HoldAdjusted(id, order.orderId(), 6));

        assertThat(decision.messages())
                .containsExactly(
                        new OrderStockAdjusted(
                                order.orderId(), paid.version(), order.customerId(), 6));
        assertThat(decision.saga()).isEqualTo(paid);
    }

    @Test
    void a_coupon_that_the_rest_of_the_order_is_too_small_for_is_returned() {
        var withCoupon = SagaFixtures.anOrderWithCoupon();
        var placed = decider.start(withCoupon, NOON).saga();
        var held = reply(placed, reserved(withCoupon)).saga();
        var redeemed =
                new CouponRedeemed(
                        command(withCoupon, "apply-coupon", "forward"),
                        order.orderId(),
                        1_000,
                        50_000L,
                        null,
                        null);
        var completed = reply(held, redeemed);
        assertThat(completed.messages())
                .singleElement()
                .isInstanceOfSatisfying(
                        OrderCompleted.class,
                        it -> assertThat(it.promoCodeMinimum()).isEqualTo(50_000));
        var lapsed =
                new OrderAdjusted(
                        order.orderId(),
                        6,
                        order.customerId(),
                        adjusted().removed(),
                        LEFT,
                        30_000,
                        NOON,
                        500L,
                        true,
                        null);

        var decision = event(completed.saga(), lapsed);

        var returnId = new CommandId(order.orderId() + "/return-lapsed-coupon");
        assertThat(decision.messages())
                .containsExactly(
                        new ReturnCoupon(returnId, order.orderId(), withCoupon.promoCode()),
                        new AdjustHold(id, order.orderId(), 6, LEFT));
        var returned = reply(completed.saga(), new CouponReturned(returnId, order.orderId()));
        assertThat(returned.saga()).isEqualTo(completed.saga());
        assertThat(returned.verdict()).isEqualTo(Decision.Verdict.RELAYED);
        assertThat(event(completed.saga(), adjusted()).messages()).hasSize(1);
    }

    @Test
    void a_cancelled_order_does_not_return_what_was_written_off() {
        var writtenOff = List.of(new OrderLine(WINE, 1));

        var decision =
                event(
                        paid(),
                        new OrderCancelRequested(
                                order.orderId(),
                                7,
                                CancelReason.CUSTOMER_REQUEST,
                                null,
                                NOON,
                                writtenOff));

        assertThat(decision.messages())
                .containsExactly(
                        new ReturnStock(
                                command(order, "commit-stock", "compensate"),
                                order.orderId(),
                                order.lines(),
                                writtenOff));
    }

    private Saga paid() {
        var placed = decider.start(order, NOON).saga();

        var completed = reply(placed, reserved(order)).saga();
        var committing = event(completed, new PaymentAuthorized(order.orderId(), 2, NOON)).saga();
        return reply(
                        committing,
                        new StockCommitted(
                                command(order, "commit-stock", "forward"), order.orderId()))
                .saga();
    }

    private OrderAdjusted adjusted() {
        return new OrderAdjusted(
                order.orderId(),
                6,
                order.customerId(),
                List.of(new PricedLine(WINE, LocalizedText.of("Almaviva"), 30_000, 1)),
                LEFT,
                30_000,
                NOON,
                null,
                false,
                null);
    }

    private Decision event(Saga saga, OrderEvent event) {
        return decider.decide(saga, new EventReceived(event), NOON);
    }

    private Decision reply(Saga saga, SagaReply reply) {
        return decider.decide(saga, new ReplyReceived(reply), NOON);
    }
}
