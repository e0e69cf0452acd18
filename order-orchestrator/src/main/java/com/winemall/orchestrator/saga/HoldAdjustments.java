package com.winemall.orchestrator.saga;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockAdjusted;
import com.winemall.contracts.product.StockCommand.AdjustHold;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.contracts.reply.StockReply.HoldAdjusted;
import java.time.Instant;
import java.util.List;

/// Relays a partial cancellation to product-service, and its reply back, without changing the saga.
/// The command states the remaining quantities, so it is idempotent and may arrive at any time.
/// order-service resends its event until it gets the reply.
///
/// If the order falls below its coupon's minimum subtotal, the coupon is returned too.
final class HoldAdjustments {

    static final String STEP = "adjust-hold";

    private static final String COUPON_STEP = "return-lapsed-coupon";

    private HoldAdjustments() {}

    static Decision requested(Saga saga, OrderAdjusted event, Instant now) {
        // A paused saga sends no commands. order-service resends the event, so they go out after
        // the saga resumes.
        return relayed(
                saga,
                saga.paused() ? List.of() : commands(saga, event),
                LogEntry.of(LogEntry.Kind.ORDER, saga, STEP, null, event, now));
    }

    private static List<Message> commands(Saga saga, OrderAdjusted event) {
        var id = new CommandId(saga.orderId() + "/" + STEP + "/" + event.version());
        var adjust = new AdjustHold(id, saga.orderId(), event.version(), event.remaining());
        var coupon = saga.order().promoCode();
        return coupon == null || !event.promoCodeLapsed()
                ? List.of(adjust)
                : List.of(
                        new ReturnCoupon(couponCommandId(saga.orderId()), saga.orderId(), coupon),
                        adjust);
    }

    private static CommandId couponCommandId(OrderId order) {
        return new CommandId(order + "/" + COUPON_STEP);
    }

    /// Returns whether the reply is about a coupon that an adjustment made invalid, and not about a
    /// compensation.
    static boolean isForAdjustment(CouponReturned reply) {
        return reply.commandId().equals(couponCommandId(reply.orderId()));
    }

    static Decision couponReturned(Saga saga, CouponReturned reply, Instant now) {
        return relayed(
                saga,
                List.of(),
                LogEntry.of(LogEntry.Kind.REPLY, saga, COUPON_STEP, reply.commandId(), reply, now));
    }

    static Decision confirmed(Saga saga, HoldAdjusted reply, Instant now) {
        var outcome =
                new OrderStockAdjusted(
                        saga.orderId(),
                        saga.version(),
                        saga.order().customerId(),
                        reply.orderVersion());
        return relayed(
                saga,
                List.of(outcome),
                LogEntry.of(LogEntry.Kind.REPLY, saga, STEP, reply.commandId(), reply, now));
    }

    private static Decision relayed(Saga saga, List<Message> messages, LogEntry entry) {
        return new Decision(saga, Decision.Verdict.RELAYED, messages, List.of(entry));
    }
}
