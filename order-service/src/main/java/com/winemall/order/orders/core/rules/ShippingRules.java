package com.winemall.order.orders.core.rules;

import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.DeliveryUndone;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.ShipmentUndone;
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
        if (order.status().isInShop()
                && order.hold() == null
                && order.handover().contentsChangedAt() != null) {
            order.dispatch().markContentsChecked();
            if (order.fulfilment() == null || !canBeSent()) {
                return new Outcome.Done(order);
            }
        }
        var rejection = packingRejection();
        if (rejection != null) {
            return rejection;
        }
        if (order.handover().packedAt() == null) {
            order.dispatch().setPacked(true);
            batch.packingSteps.put(order.id(), PackingStep.PACKED);
        }
        return new Outcome.Done(order);
    }

    private @Nullable Outcome packingRejection() {
        if (!canBeSent()) {
            return new Outcome.NotForDelivery(order);
        }
        if (order.status() != OrderStatus.PREPARING) {
            return new Outcome.WrongStatus(order);
        }
        if (order.hold() != null) {
            return new Outcome.OnHold(order.hold());
        }
        return order.fulfilment() == null ? new Outcome.NoAddress() : null;
    }

    Outcome sendToCellar() {
        if (order.dispatch().awaitsCellar()) {
            order.dispatch().setSentToCellar(true);
            batch.packingSteps.put(order.id(), PackingStep.SENT_TO_CELLAR);
        }
        return Objects.requireNonNullElse(packingRejection(), new Outcome.Done(order));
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
        if (order.status() != OrderStatus.PREPARING) {
            return new Outcome.WrongStatus(order);
        }
        if (order.handover().packedAt() != null) {
            order.dispatch().setPacked(false);
            batch.packingSteps.put(order.id(), PackingStep.UNPACKED);
        }
        return new Outcome.Done(order);
    }

    /// Records the shipment. If the order is already shipped, this corrects the carrier and the
    /// tracking numbers, or adds parcels.
    public Outcome ship(Shipment shipment) {
        if (!canBeSent()) {
            return new Outcome.NotForDelivery(order);
        }
        boolean isInTransit = order.status() == OrderStatus.SHIPPING;
        if (!isInTransit && order.status() != OrderStatus.PREPARING) {
            return new Outcome.WrongStatus(order);
        }
        var rejection = isInTransit ? null : new HoldRules(order, batch).dispatchRejection();
        if (rejection != null) {
            return rejection;
        }
        // The label may have been printed before the address was changed.
        if (!isInTransit
                && order.handover().addressChangedAt() != null
                && order.handover().packedAt() == null) {
            return new Outcome.AddressNotChecked();
        }
        var before = order.handover().shipment();
        if (before != null && before.includes(shipment) && shipment.includes(before)) {
            return new Outcome.Done(order);
        }
        if (order.isRefunded()) {
            return new Outcome.Refunded();
        }
        order.dispatch().ship(shipment);
        return done(
                OrderEvents.shipped(order, shipment, before != null && !shipment.includes(before)));
    }

    /// Undoes a shipment that was recorded although the parcel did not leave the shop.
    public Outcome undoShipment() {
        if (order.status() != OrderStatus.SHIPPING) {
            return new Outcome.WrongStatus(order);
        }
        if (order.isRefunded()) {
            return new Outcome.Refunded();
        }

        order.dispatch().undoShipment();
        new OpenWithdrawals(order, batch).shipmentUndone();
        return done(new ShipmentUndone(order.id(), order.version(), order.customerId(), batch.now));
    }

    public Outcome deliver() {
        return deliverAt(batch.now);
    }

    Outcome deliverAt(Instant receivedAt) {
        if (order.status() != OrderStatus.SHIPPING) {
            return new Outcome.WrongStatus(order);
        }
        order.dispatch().deliver(receivedAt);
        return done(new OrderDelivered(order.id(), order.version(), order.customerId(), batch.now));
    }

    /// Undoes [#deliver]. The return window stays open until the actual delivery is recorded.
    Outcome undoDelivery() {
        if (order.status() != OrderStatus.DELIVERED) {
            return new Outcome.WrongStatus(order);
        }
        var receivedAt = Objects.requireNonNull(order.handover().receivedAt());
        order.dispatch().undoDelivery();
        // The parcel may still be in the shop, with units that were refunded since.
        if (batch.adjustments.of(order).stream()
                .anyMatch(
                        it -> !it.removed().isEmpty() && !it.requestedAt().isBefore(receivedAt))) {
            order.dispatch().markContentsChanged();
        }
        return done(new DeliveryUndone(order.id(), order.version(), order.customerId(), batch.now));
    }

    private boolean canBeSent() {
        return batch.settings.fulfilment().canReachCustomerBy(order, Fulfilment.Type.DELIVERY);
    }

    private Outcome done(OrderEvent event) {
        batch.publish(event);
        return new Outcome.Done(order);
    }
}
