package com.winemall.orchestrator.saga.execution;

import com.winemall.contracts.Message;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockAdjusted;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.topic.Topics;
import com.winemall.orchestrator.saga.Decision;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.Received;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Assigns a topic and a message ID to a saga's outgoing messages.
public final class SagaOutgoing {

    private SagaOutgoing() {}

    /// Returns the outgoing messages for one Kafka poll. Each continues the trace of the message
    /// that caused it.
    public static List<Outgoing> of(
            List<? extends Received<?>> messages, List<Optional<Decision>> decisions) {
        List<Outgoing> outgoing = new ArrayList<>();
        for (int i = 0; i < messages.size(); i++) {
            var cause = messages.get(i);
            decisions
                    .get(i)
                    .ifPresent(decision ->
                            decision.messages()
                                    .forEach(message -> outgoing.add(of(message).causedBy(cause))));
        }
        return outgoing;
    }

    /// The message ID is deterministic, so a retry has the same one.
    public static Outgoing of(Message message) {
        return switch (message) {
            case ProductCommand command ->
                    Outgoing.to(Topics.PRODUCT_COMMANDS, command.commandId().value(), command);
            case CouponCommand command ->
                    Outgoing.to(Topics.COUPON_COMMANDS, command.commandId().value(), command);
            case OrderStockAdjusted adjusted ->
                    Outgoing.to(
                            Topics.ORDER_OUTCOMES,
                            adjusted.orderId() + "/adjusted/" + adjusted.orderVersion(),
                            adjusted);
            case OrderOutcome outcome ->
                    Outgoing.to(
                            Topics.ORDER_OUTCOMES,
                            outcome.orderId() + "/outcome/" + outcome.version(),
                            outcome);
            default -> throw new IllegalStateException("no topic for " + message);
        };
    }
}
