package com.winemall.notification.order;

import com.winemall.contracts.Message;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.email.EmailListener;
import com.winemall.notification.email.EmailLockRepository;
import com.winemall.notification.email.EmailRetention;
import com.winemall.notification.webhook.OrderWebhookPublisher;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.Received;
import java.util.List;
import org.springframework.stereotype.Component;

/// Emails about orders that wait for their payment or have ended.
@Component
class OrderOutcomeListener extends EmailListener<OrderOutcome> {

    private final OrderWebhookPublisher webhooks;
    private final EmailLockRepository locks;
    private final OrderOutcomeHandler handler;

    OrderOutcomeListener(
            OrderWebhookPublisher webhooks,
            EmailRetention retention,
            EmailLockRepository locks,
            OrderOutcomeHandler handler) {
        super(Topics.ORDER_OUTCOMES, "email", retention);
        this.webhooks = webhooks;
        this.locks = locks;
        this.handler = handler;
    }

    /// Every paid order has this outcome, which causes neither an email nor a webhook.
    @Override
    public boolean listensFor(Class<? extends Message> type) {
        return type != OrderOutcome.OrderStockCommitted.class;
    }

    /// Webhooks share this consumer, because one of their own would cost each order CPU time.
    @Override
    public List<Outgoing> onPoll(List<Received<OrderOutcome>> messages) {
        locks.lockOrders(messages.stream().map(it -> it.message().orderId()));
        webhooks.storeOutcomes(messages);
        return super.onPoll(messages);
    }

    @Override
    protected void handle(List<OrderOutcome> outcomes) {
        handler.handle(outcomes);
    }
}
