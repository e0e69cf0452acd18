package com.winemall.audit.order;

import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.Objects;
import tools.jackson.databind.json.JsonMapper;

/// An event that order-service republishes from the current state of its order, because the first
/// one was lost. It does not go through Kafka, where it would also reach the consumers that have
/// had the first one.
///
/// @param item how the audit names the event's email, such as `ORDER_PAID`
/// @param at when it happened
/// @param type the event's name on its topic
public record RepublishedEvent(
        @NotNull String item, @NotNull Instant at, @NotNull String type, @NotNull String json) {

    public static RepublishedEvent of(String item, Instant at, OrderEvent event) {
        return new RepublishedEvent(
                item,
                at,
                Topic.nameOf(event.getClass()),
                JsonMapper.shared().writeValueAsString(event));
    }

    public OrderEvent event() {
        return JsonMapper.shared()
                .readValue(
                        json, Objects.requireNonNull(Topics.ORDER_EVENTS.types().get(type), type));
    }
}
