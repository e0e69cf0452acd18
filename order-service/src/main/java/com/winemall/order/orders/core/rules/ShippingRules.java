package com.winemall.order.orders.core.rules;

import com.winemall.contracts.order.OrderEvent.DeliveryUndone;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.ShipmentUndone;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.PackingStep;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Packs an order and records its shipment and delivery. Orders can share a box, so these steps go
/// through [BoxRules].
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record ShippingRules(Order order, OrderBatch batch) {

    /// Records that the box matches the order, and makes the address final, so that its label can
    /// be printed. An order without an address can only be packed to confirm changed contents.
    public Outcome pack() {
        return ifAllowed(
                OrderAction.PACK,
                () -> {
                    if (order.dispatch().hasUncheckedContents()) {
                        order.dispatch().markContentsChecked();
                    }
                    var destination = order.fulfilment();
                    if (destination != null
                            && destination.type() == Fulfilment.Type.DELIVERY
                            && order.handover().packedAt() == null) {
                        order.dispatch().setPacked(true);
                        batch.packingSteps.put(order.id(), PackingStep.PACKED);
                    }
                });
    }

    Outcome sendToCellar() {
        return ifAllowed(
                OrderAction.SEND_TO_CELLAR,
                () -> {
                    if (order.handover().sentToCellarAt() == null) {
                        order.dispatch().setSentToCellar(true);
                        batch.packingSteps.put(order.id(), PackingStep.SENT_TO_CELLAR);
                    }
                });
    }

    /// Unpacks the order, and gives its customer the say again.
    Outcome takeBackFromCellar() {
        var outcome = unpack();
        if (outcome instanceof Outcome.Done && order.handover().sentToCellarAt() != null) {
            order.dispatch().setSentToCellar(false);
            batch.packingSteps.put(order.id(), PackingStep.TAKEN_FROM_CELLAR);
        }
        return outcome;
    }

    /// A packed order stays in the cellar, because only the cellar can say that it has opened the
    /// parcel again.
    void postponeUntil(@Nullable Instant until) {
        order.dispatch().postponeUntil(until);
        if (until != null && order.handover().packedAt() == null) {
            takeBackFromCellar();
        }
    }

    public Outcome unpack() {
        return ifAllowed(
                OrderAction.UNPACK,
                () -> {
                    if (order.handover().packedAt() != null) {
                        order.dispatch().setPacked(false);
                        batch.packingSteps.put(order.id(), PackingStep.UNPACKED);
                    }
                });
    }

    /// Records the shipment. If the order is already shipped, this corrects the carrier and the
    /// tracking numbers, or adds parcels.
    public Outcome ship(Shipment shipment) {
        var before = order.handover().shipment();
        boolean isRetry =
                order.status() == OrderStatus.SHIPPING
                        && before != null
                        && before.includes(shipment)
                        && shipment.includes(before);
        if (isRetry) {
            return new Outcome.Done(order);
        }
        return ifAllowed(
                OrderAction.SHIP,
                () -> {
                    order.dispatch().ship(shipment);
                    batch.publish(
                            OrderEvents.shipped(
                                    order, shipment, before != null && !shipment.includes(before)));
                });
    }

    /// Undoes a shipment that was recorded although the parcel did not leave the shop.
    public Outcome undoShipment() {
        return ifAllowed(
                OrderAction.UNDO_SHIPMENT,
                () -> {
                    order.dispatch().undoShipment();
                    new OpenWithdrawals(order, batch).shipmentUndone();
                    batch.publish(
                            new ShipmentUndone(
                                    order.id(), order.version(), order.customerId(), batch.now));
                });
    }

    public Outcome deliver() {
        return deliverAt(batch.now);
    }

    Outcome deliverAt(Instant receivedAt) {
        return ifAllowed(
                OrderAction.DELIVER,
                () -> {
                    order.dispatch().deliver(receivedAt);
                    batch.publish(
                            new OrderDelivered(
                                    order.id(), order.version(), order.customerId(), batch.now));
                });
    }

    /// Undoes [#deliver]. The return window stays open until the actual delivery is recorded.
    Outcome undoDelivery() {
        return ifAllowed(
                OrderAction.UNDO_DELIVERY,
                () -> {
                    var receivedAt = Objects.requireNonNull(order.handover().receivedAt());
                    order.dispatch().undoDelivery();
                    // The parcel may still be in the shop, with units that were refunded since.
                    if (batch.adjustments.of(order).stream()
                            .anyMatch(it ->
                                    !it.removed().isEmpty()
                                            && !it.requestedAt().isBefore(receivedAt))) {
                        order.dispatch().markContentsChanged();
                    }
                    batch.publish(
                            new DeliveryUndone(
                                    order.id(), order.version(), order.customerId(), batch.now));
                });
    }

    private Outcome ifAllowed(OrderAction action, Runnable step) {
        var refusal = batch.staffActions(order).refusalOf(action);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        step.run();
        return new Outcome.Done(order);
    }
}
