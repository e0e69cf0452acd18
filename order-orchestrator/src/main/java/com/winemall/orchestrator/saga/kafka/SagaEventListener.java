package com.winemall.orchestrator.saga.kafka;

import com.winemall.contracts.Message;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.orchestrator.saga.SagaMessage.EventReceived;
import com.winemall.orchestrator.saga.execution.SagaHandler;
import com.winemall.orchestrator.saga.execution.SagaNotFoundException;
import com.winemall.orchestrator.saga.execution.SagaOutgoing;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.Received;
import java.util.List;
import org.springframework.stereotype.Component;

@Component
class SagaEventListener implements PollListener<OrderEvent> {

    private final SagaHandler handler;

    SagaEventListener(SagaHandler handler) {
        this.handler = handler;
    }

    @Override
    public Topic<OrderEvent> topic() {
        return Topics.ORDER_EVENTS;
    }

    @Override
    public String name() {
        return "saga-events";
    }

    @Override
    public boolean listensFor(Class<? extends Message> type) {
        return type != OrderEvent.PaymentPageOpened.class
                && type != OrderEvent.PaymentRequestRevised.class
                && type != OrderEvent.OrderUpdated.class
                && type != OrderEvent.OrderEmailCorrected.class;
    }

    @Override
    public List<Outgoing> onPoll(List<Received<OrderEvent>> messages) {
        var decisions =
                handler.handle(
                        messages.stream()
                                .map(received -> new EventReceived(received.message()))
                                .toList());
        for (int i = 0; i < messages.size(); i++) {
            if (decisions.get(i).isEmpty()) {
                throw new SagaNotFoundException(messages.get(i).message().orderId());
            }
        }
        return SagaOutgoing.of(messages, decisions);
    }
}
