package com.winemall.order.orders;

import com.winemall.contracts.Topic;
import com.winemall.contracts.Topics;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.Received;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Applies the saga's outcomes to their orders, a whole poll in one transaction.
@Component
public class OutcomeHandler implements PollListener<OrderOutcome> {

    private final OrderBatches batches;

    OutcomeHandler(OrderBatches batches) {
        this.batches = batches;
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
    public List<Outgoing> onPoll(List<Received<OrderOutcome>> poll) {
        handle(poll.stream().map(Received::message).toList());
        return List.of();
    }

    public void handle(List<? extends OrderOutcome> outcomes) {
        var ids = outcomes.stream().map(OrderOutcome::orderId).collect(Collectors.toSet());
        batches.changeAll(ids, batch -> outcomes.forEach(it -> batch.get(it.orderId()).apply(it)));
    }
}
