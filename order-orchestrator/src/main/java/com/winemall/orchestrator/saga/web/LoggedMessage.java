package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.Message;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.reply.CouponReply;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.topic.Topic;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.SagaState;
import java.util.Optional;

/// The message that a log entry stands for. The log stores only received messages. Sent ones are
/// derived from the state when the log is read, which keeps that work off the saga's hot path.
record LoggedMessage(Class<? extends Message> type) {

    static Optional<LoggedMessage> of(LogEntry entry) {
        return switch (entry.kind()) {
            case PLACED -> Optional.of(new LoggedMessage(OrderPlaced.class));
            case COMMAND, RESENT, OUTCOME -> Optional.of(new LoggedMessage(sentIn(entry.state())));
            case REPLY, STALE_REPLY, ORDER, OVERDUE, OPERATOR ->
                    Optional.ofNullable(entry.message())
                            .map(it -> new LoggedMessage(it.getClass()));
        };
    }

    /// The saga definition has only factories, which need a saga's data at the time of sending.
    /// `LoggedMessageTest` checks that the types here are those that they return.
    private static Class<? extends Message> sentIn(SagaState state) {
        return switch (state) {
            case ORDER_PENDING -> throw new IllegalStateException("nothing is sent in " + state);
            case CHECK_COUPON -> CouponCommand.CheckCoupon.class;
            case CHECK_STOCK, AWAIT_STOCK -> StockCommand.ReserveStock.class;
            case APPLY_COUPON -> CouponCommand.RedeemCoupon.class;
            case ORDER_COMPLETED -> OrderOutcome.OrderCompleted.class;
            case COMMIT_STOCK -> StockCommand.CommitStock.class;
            case ORDER_PAID -> OrderOutcome.OrderStockCommitted.class;
            case ROLLBACK_COMMIT -> StockCommand.ReturnStock.class;
            case ROLLBACK_COUPON -> CouponCommand.ReturnCoupon.class;
            case ROLLBACK_STOCK -> StockCommand.ReleaseStock.class;
            case ORDER_CANCELED -> OrderOutcome.OrderCanceled.class;
        };
    }

    String name() {
        return Topic.nameOf(type);
    }

    /// The service that sent or received the message.
    String service() {
        if (is(StockCommand.class) || is(StockReply.class)) {
            return "product-service";
        }
        return is(CouponCommand.class) || is(CouponReply.class)
                ? "coupon-service"
                : "order-service";
    }

    private boolean is(Class<?> family) {
        return family.isAssignableFrom(type);
    }
}
