package com.winemall.starter.messaging.outbox;

import com.winemall.contracts.topic.Topics;

/// The consumer groups that the messages of a saga pass through.
public enum SagaConsumer {
    EVENTS("order-orchestrator.saga-events", Topics.ORDER_EVENTS.name()),
    STOCK("product-service.stock", Topics.PRODUCT_COMMANDS.name()),
    COUPONS("coupon-service.redemption", Topics.COUPON_COMMANDS.name()),
    REPLIES("order-orchestrator.saga-replies", Topics.ORCHESTRATOR_REPLIES.name()),
    OUTCOMES("order-service.orders", Topics.ORDER_OUTCOMES.name());

    private final String group;
    private final String topic;

    SagaConsumer(String group, String topic) {
        this.group = group;
        this.topic = topic;
    }

    public String group() {
        return group;
    }

    public String topic() {
        return topic;
    }
}
