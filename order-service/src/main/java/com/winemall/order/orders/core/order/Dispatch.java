package com.winemall.order.orders.core.order;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.OrderRevision.Change;
import com.winemall.order.orders.core.pricing.VatRate;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The transitions of an order's [Handover], and the queries that also depend on its status, holds
/// or payment. Not thread-safe.
public final class Dispatch {

    private final Order order;

    Dispatch(Order order) {
        this.order = order;
    }

    @Internal
    public void setBox(OrderId first) {
        order.changeHandover(it -> it.withBoxId(first));
    }

    /// An order that was added to a box leaves it.
    @Internal
    public void choose(Fulfilment requested, VatRate vat, long deliveryCost) {
        moveTo(requested, vat);
        order.changeHandover(it -> it.withBoxId(null));
        order.setBill(order.bill().withDeliveryCost(deliveryCost));
    }

    @Internal
    public void changeAddress(Fulfilment requested, VatRate vat) {
        moveTo(requested, vat);
        if (order.status() == OrderStatus.PREPARING) {
            order.changeHandover(it -> it.withAddressChangedAt(now()));
        }
    }

    @Internal
    public void setVat(VatRate vat) {
        order.revision().edit(it -> it.withConditions(order.conditions().withVat(vat)));
    }

    private void moveTo(Fulfilment requested, VatRate vat) {
        setVat(vat);
        order.changeHandover(it -> it.withFulfilment(requested));
        if (requested.type() == Fulfilment.Type.PICKUP) {
            postponeUntil(null);
        }
    }

    @Internal
    public void postponeUntil(@Nullable Instant time) {
        if (!Objects.equals(time, order.holds().postponedUntil())) {
            order.changeHolds(it -> it.withPostponedUntil(time));
        }
    }

    /// Returns whether this is a paid delivery that the cellar could pack, and has not got yet.
    public boolean awaitsCellar() {
        return order.status() == OrderStatus.PREPARING
                && order.handover().sentToCellarAt() == null
                && order.hold() == null
                && order.fulfilment() != null
                && order.fulfilment().type() == Fulfilment.Type.DELIVERY;
    }

    @Internal
    public void setSentToCellar(boolean isSent) {
        order.changeHandover(it -> it.withSentToCellarAt(isSent ? now() : null));
    }

    @Internal
    public void setPacked(boolean isPacked) {
        order.changeHandover(it -> it.withPackedAt(isPacked ? now() : null));
    }

    /// Records that a slip or a box from before now has too many units. That also holds for a
    /// shipped order, in case its shipment is undone.
    @Internal
    public void markContentsChanged() {
        if (order.status().isInShop() || order.status() == OrderStatus.SHIPPING) {
            order.changeHandover(it -> it.withContentsChangedAt(now()));
        }
        if (order.status().isInShop()) {
            order.changeHandover(it -> it.withPackedAt(null));
        }
    }

    /// Returns whether staff have yet to compare the bottles in the shop with the changed order.
    public boolean hasUncheckedContents() {
        return order.status().isInShop() && order.handover().contentsChangedAt() != null;
    }

    @Internal
    public void markContentsChecked() {
        order.changeHandover(it -> it.withContentsChangedAt(null));
    }

    @Internal
    public void ship(Shipment by) {
        order.changeHandover(it ->
                it.shippedAs(by).withShippedAt(it.shipment() == null ? now() : it.shippedAt()));
        order.move(OrderTransition.SHIP, null);
    }

    @Internal
    public void undoShipment() {
        order.changeHandover(it ->
                it.shippedAs(null)
                        .withShippedAt(null)
                        .withPackedAt(it.contentsChangedAt() == null ? it.packedAt() : null));
        order.move(OrderTransition.UNDO_SHIPMENT, null);
    }

    @Internal
    public void deliver(Instant receivedAt) {
        order.changeHandover(it -> it.withReceivedAt(receivedAt));
        order.move(OrderTransition.DELIVER, null);
    }

    @Internal
    public void undoDelivery() {
        order.changeHandover(it -> it.withReceivedAt(null));
        order.move(OrderTransition.UNDO_DELIVERY, null);
    }

    @Internal
    public void makeReady(Pickup waiting) {
        setPendingPickup(null);
        order.changeHandover(it -> it.withPickup(waiting));
        order.move(OrderTransition.MAKE_READY, waiting.collectBy());
    }

    @Internal
    public void undoReadiness() {
        order.changeHandover(it -> it.withPickup(null));
        order.move(OrderTransition.UNDO_READY, null);
    }

    @Internal
    public void setPickup(Pickup next) {
        if (order.handover().pickup() == null) {
            setPendingPickup(next);
        } else {
            order.revision()
                    .edit(Change.INTERNAL, it -> it.withHandover(it.handover().withPickup(next)));
        }
    }

    private void setPendingPickup(@Nullable Pickup next) {
        var payment = order.offlinePayment();
        if (payment != null) {
            order.revision()
                    .edit(
                            Change.INTERNAL,
                            it -> it.withOfflinePayment(payment.withPendingPickup(next)));
        }
    }

    /// Returns the pick-up for which the customer can come now. An order that is paid at pick-up
    /// has one without being READY.
    public @Nullable Pickup openPickup() {
        if (order.status() == OrderStatus.READY) {
            return order.handover().pickup();
        }
        var pendingPickup =
                order.offlinePayment() == null ? null : order.offlinePayment().pendingPickup();
        return pendingPickup == null
                        || order.status().isEnded()
                        || order.status().awaitsSagaOutcome()
                ? null
                : pendingPickup
                        .in(Objects.requireNonNull(order.handover().storeId()))
                        .until(Objects.requireNonNull(order.deadline().paymentDueAt()));
    }

    /// Returns the code with which the order can be collected now, or null if there is none.
    public @Nullable String code() {
        var open = openPickup();
        return open == null ? null : open.code();
    }

    @Internal
    public void collect(Pickup ended) {
        setPendingPickup(null);
        order.changeHandover(it -> it.withPickup(ended).withReceivedAt(now()));
        order.move(OrderTransition.COLLECT, null);
    }

    /// Returns whether the other order is in the same parcel as this one, or is to go into it. An
    /// order that is on hold stays out, unless it is packed already.
    public boolean travelsWith(Order other) {
        return order.handover().boxId() != null
                && order.handover().boxId().equals(other.handover().boxId())
                && order.status() == other.status()
                && Objects.equals(order.fulfilment(), other.fulfilment())
                && Objects.equals(order.handover().shipment(), other.handover().shipment())
                && !isLeftOutOfBox()
                && !other.dispatch().isLeftOutOfBox();
    }

    private boolean isLeftOutOfBox() {
        return order.status() == OrderStatus.PREPARING
                && order.holds().inAnyStatus() != null
                && order.handover().packedAt() == null;
    }

    /// Returns whether the order was added to the box of another one.
    public boolean isAddedToBox() {
        return order.handover().boxId() != null && !order.handover().boxId().equals(order.id());
    }

    private Instant now() {
        return order.revision().now();
    }
}
