package com.winemall.order.orders;

import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.Received;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Applies the saga's outcomes to their orders, a whole poll in one transaction.
@Component
public class SagaOutcomeListener implements PollListener<OrderOutcome> {

    private static final Logger log = LoggerFactory.getLogger(SagaOutcomeListener.class);

    private final OrderChangeService orderChanges;

    SagaOutcomeListener(OrderChangeService orderChanges) {
        this.orderChanges = orderChanges;
    }

    @Override
    public Topic<OrderOutcome> topic() {
        return Topics.ORDER_OUTCOMES;
    }

    @Override
    public String name() {
        return "orders";
    }

    @Override
    public List<Outgoing> onPoll(List<Received<OrderOutcome>> messages) {
        handle(messages.stream().map(Received::message).toList());
        return List.of();
    }

    public void handle(List<? extends OrderOutcome> outcomes) {
        var ids = outcomes.stream().map(OrderOutcome::orderId).collect(Collectors.toSet());
        orderChanges.changeAll(ids, batch -> outcomes.forEach(it -> apply(batch, it)));
    }

    /// An order is unknown only if the database has lost it. A dead letter would not help, and the
    /// saga would cause another one with each resend. The audit reports the saga instead.
    private static void apply(OrderBatch batch, OrderOutcome outcome) {
        batch.find(outcome.orderId())
                .ifPresentOrElse(
                        order -> order.apply(outcome),
                        () ->
                                log.atWarn()
                                        .addKeyValue("orderId", outcome.orderId())
                                        .log("outcome of an unknown order ignored"));
    }
}
