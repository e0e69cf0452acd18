package com.winemall.notification.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.starter.messaging.Received;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Turns the messages about orders into webhooks, in the transaction of their poll.
@Component
public class OrderWebhookPublisher {

    private final WebhookEndpointRepository endpoints;
    private final WebhookDeliveryRepository deliveries;

    OrderWebhookPublisher(
            WebhookEndpointRepository endpoints, WebhookDeliveryRepository deliveries) {
        this.endpoints = endpoints;
        this.deliveries = deliveries;
    }

    public void storeOutcomes(List<Received<OrderOutcome>> messages) {
        if (endpoints.isAnyActive()) {
            deliveries.store(
                    messages.stream()
                            .flatMap(it -> Stream.ofNullable(of(it.message(), it.time())))
                            .toList());
        }
    }

    public void storeEvents(List<Received<OrderEvent>> messages) {
        if (endpoints.isAnyActive()) {
            deliveries.store(
                    messages.stream()
                            .flatMap(it -> Stream.ofNullable(of(it.message(), it.time())))
                            .toList());
        }
    }

    static @Nullable WebhookEvent of(OrderOutcome outcome, Instant at) {
        var cause = new Cause(outcome.orderId(), outcome.version(), at);
        return switch (outcome) {
            // The message is repeated for each new position in the backorder queue, and only the
            // first one counts.
            case OrderOutcome.OrderBackordered _ ->
                    new Cause(outcome.orderId(), 0, at).order(WebhookType.ORDER_BACKORDERED);
            case OrderOutcome.OrderCompleted _ -> cause.order(WebhookType.ORDER_PAYMENT_REQUESTED);
            case OrderOutcome.OrderCanceled it -> cause.canceled(it.reason());
            case OrderOutcome.OrderStockCommitted _, OrderOutcome.OrderStockAdjusted _ -> null;
        };
    }

    static @Nullable WebhookEvent of(OrderEvent event, Instant at) {
        var cause = new Cause(event.orderId(), event.version(), at);
        return switch (event) {
            case OrderEvent.OrderReady it ->
                    cause.order(
                            it.extended() ? WebhookType.ORDER_UPDATED : WebhookType.ORDER_READY);
            case OrderEvent.OrderCollected _ -> cause.order(WebhookType.ORDER_COLLECTED);
            case OrderEvent.OrderShipped _ -> cause.order(WebhookType.ORDER_SHIPPED);
            case OrderEvent.OrderDelivered _ -> cause.order(WebhookType.ORDER_DELIVERED);
            case OrderEvent.OrderPaid it -> cause.money(WebhookType.PAYMENT_COMPLETED, it.total());
            case OrderEvent.PaymentDisputed it ->
                    cause.money(WebhookType.PAYMENT_DISPUTED, it.amount());
            case OrderEvent.PaymentChargedBack it ->
                    cause.money(WebhookType.PAYMENT_CHARGED_BACK, it.amount());
            case OrderEvent.OrderRefunded it ->
                    cause.money(WebhookType.REFUND_COMPLETED, it.amount());
            case OrderEvent.RefundFailed it -> cause.money(WebhookType.REFUND_FAILED, it.amount());
            case OrderEvent.OrderUpdated _,
                    OrderEvent.PaymentRequestRevised _,
                    OrderEvent.PaymentExtended _,
                    OrderEvent.PaymentMethodChosen _,
                    OrderEvent.OfflinePaymentRecorded _,
                    OrderEvent.OrderAdjusted _,
                    OrderEvent.AddressChanged _,
                    OrderEvent.ShipmentUndone _,
                    OrderEvent.DeliveryUndone _,
                    OrderEvent.PickupStoreRelocated _,
                    OrderEvent.ReadinessUndone _,
                    OrderEvent.OrderAddedToBox _,
                    OrderEvent.OrderClaimed _,
                    OrderEvent.OrderEmailCorrected _,
                    OrderEvent.WithdrawalRequested _,
                    OrderEvent.WithdrawalEnded _ ->
                    cause.order(WebhookType.ORDER_UPDATED);
            // These begin a step whose result is an event of its own.
            case OrderEvent.OrderPlaced _,
                    OrderEvent.PaymentPageOpened _,
                    OrderEvent.PaymentAuthorized _,
                    OrderEvent.PaymentTimedOut _,
                    OrderEvent.OrderCancelRequested _ ->
                    null;
        };
    }

    /// The id of an event follows from its type, its order and the version, so a message that
    /// arrives again adds nothing.
    private record Cause(OrderId id, long version, Instant at) {

        WebhookEvent order(WebhookType type) {
            return event(type, new WebhookEvent.AboutOrder(id.value(), id.number(), null));
        }

        WebhookEvent canceled(CancelReason reason) {
            return event(
                    WebhookType.ORDER_CANCELED,
                    new WebhookEvent.AboutOrder(id.value(), id.number(), reason));
        }

        WebhookEvent money(WebhookType type, long amount) {
            return event(type, new WebhookEvent.AboutMoney(id.value(), id.number(), amount));
        }

        private WebhookEvent event(WebhookType type, Record subject) {
            var name = type + "/" + id + "/" + version;
            return new WebhookEvent(
                    UUID.nameUUIDFromBytes(name.getBytes(UTF_8)), type, at, subject);
        }
    }
}
