package com.winemall.notification.webhook;

import com.winemall.contracts.Message;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.outcome.OrderOutcome;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/// It is in this package to reach the real [OrderWebhookPublisher].
public final class SimulatedWebhooks {

    private SimulatedWebhooks() {}

    /// Returns the id of the webhook for an event or an outcome of an order.
    public static Optional<UUID> idOf(Message message) {
        return Optional.ofNullable(
                        message instanceof OrderEvent event
                                ? OrderWebhookPublisher.of(event, Instant.EPOCH)
                                : OrderWebhookPublisher.of((OrderOutcome) message, Instant.EPOCH))
                .map(WebhookEvent::id);
    }
}
