package com.winemall.order.orders.core.order;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.OrderRevision.Change;
import com.winemall.order.orders.core.pricing.VatRate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A view of an order's fulfilment state: its box, packing, and shipment or pick-up. Not
/// thread-safe.
public final class Handover {

    private final Order order;
    private final OrderState state;
    private final OrderRevision revision;

    Handover(Order order, OrderState state) {
        this.order = order;
        this.state = state;
        this.revision = order.revision();
    }

    @Internal
    public void setBox(OrderId first) {
        revision.edit().boxId = first;
    }

    /// An order that was added to a box leaves it.
    @Internal
    public void choose(Fulfilment requested, VatRate vat, long deliveryCost) {
        moveTo(requested, vat);
        revision.edit().boxId = null;
        order.setBill(state.bill.withDeliveryCost(deliveryCost));
    }

    @Internal
    public void changeAddress(Fulfilment requested, VatRate vat) {
        moveTo(requested, vat);
        revision.edit().addressChangedAt =
                state.status == OrderStatus.PREPARING ? revision.now() : state.addressChangedAt;
    }

    @Internal
    public void setVat(VatRate vat) {
        revision.edit().conditions = order.conditions().with(vat);
    }

    private void moveTo(Fulfilment requested, VatRate vat) {
        setVat(vat);
        revision.edit().fulfilment = requested;
    }

    /// Returns whether this is a paid delivery that the cellar could pack, and has not got yet.
    public boolean awaitsCellar() {
        return state.status == OrderStatus.PREPARING
                && state.sentToCellarAt == null
                && order.hold() == null
                && state.fulfilment != null
                && state.fulfilment.type() == Fulfilment.Type.DELIVERY;
    }

    @Internal
    public void setSentToCellar(boolean isSent) {
        revision.edit().sentToCellarAt = isSent ? revision.now() : null;
    }

    /// Returns since when the customer can only withdraw from the order, or null if they can still
    /// cancel it and change its address.
    public @Nullable Instant inCellarSince() {
        return state.sentToCellarAt == null ? state.packedAt : state.sentToCellarAt;
    }

    @Internal
    public void setPacked(boolean isPacked) {
        revision.edit().packedAt = isPacked ? revision.now() : null;
    }

    /// Records that a slip or a box from before now has too many units. That also holds for a
    /// shipped order, in case its shipment is withdrawn.
    @Internal
    public void markContentsChanged() {
        if (state.status.isInShop() || state.status == OrderStatus.SHIPPING) {
            revision.edit().contentsChangedAt = revision.now();
        }
        if (state.status.isInShop()) {
            revision.edit().packedAt = null;
        }
    }

    @Internal
    public void markContentsChecked() {
        revision.edit().contentsChangedAt = null;
    }

    @Internal
    public void ship(Shipment by) {
        withdrawNumbersExcept(by.trackingNumbers());
        if (state.shipment == null) {
            revision.edit().shippedAt = revision.now();
        }
        revision.edit().shipment = by;
        order.move(OrderTransition.SHIP, null);
    }

    @Internal
    public void withdrawShipment() {
        withdrawNumbersExcept(List.of());
        revision.edit().shipment = null;
        revision.edit().shippedAt = null;
        revision.edit().packedAt = state.contentsChangedAt == null ? state.packedAt : null;
        order.move(OrderTransition.UNDO_SHIPMENT, null);
    }

    private void withdrawNumbersExcept(List<String> kept) {
        var current = state.shipment == null ? List.<String>of() : state.shipment.trackingNumbers();
        revision.edit().withdrawnNumbers =
                Stream.concat(state.withdrawnNumbers.stream(), current.stream())
                        .filter(it -> !kept.contains(it))
                        .distinct()
                        .toList();
    }

    @Internal
    public void deliver(Instant receivedAt) {
        revision.edit().receivedAt = receivedAt;
        order.move(OrderTransition.DELIVER, null);
    }

    @Internal
    public void withdrawDelivery() {
        revision.edit().receivedAt = null;
        order.move(OrderTransition.UNDO_DELIVERY, null);
    }

    @Internal
    public void makeReady(Pickup waiting) {
        setPendingPickup(null);
        revision.edit().pickup = waiting;
        order.move(OrderTransition.MAKE_READY, waiting.collectBy());
    }

    @Internal
    public void withdrawReadiness() {
        revision.edit().pickup = null;
        order.move(OrderTransition.UNDO_READY, null);
    }

    @Internal
    public void setPickup(Pickup next) {
        if (state.pickup == null) {
            setPendingPickup(next);
        } else {
            revision.edit(Change.INTERNAL).pickup = next;
        }
    }

    private void setPendingPickup(@Nullable Pickup next) {
        if (state.offlinePayment != null) {
            revision.edit(Change.INTERNAL).offlinePayment =
                    state.offlinePayment.withPendingPickup(next);
        }
    }

    /// Returns the pick-up for which the customer can come now. An order that is paid at pick-up
    /// has one without being READY.
    public @Nullable Pickup openPickup() {
        if (state.status == OrderStatus.READY) {
            return state.pickup;
        }
        var pendingPickup =
                state.offlinePayment == null ? null : state.offlinePayment.pendingPickup();
        return pendingPickup == null || state.status.isEnded() || state.status.awaitsSagaOutcome()
                ? null
                : pendingPickup
                        .in(Objects.requireNonNull(storeId()))
                        .until(Objects.requireNonNull(state.paymentDueAt));
    }

    /// Returns the code with which the order can be collected now, or null if there is none.
    public @Nullable String code() {
        var open = openPickup();
        return open == null ? null : open.code();
    }

    @Internal
    public void collect(Pickup ended) {
        setPendingPickup(null);
        revision.edit().pickup = ended;
        revision.edit().receivedAt = revision.now();
        order.move(OrderTransition.COLLECT, null);
    }

    public boolean hasSameCountryAs(Fulfilment other) {
        var address = state.fulfilment == null ? null : state.fulfilment.address();
        return address != null
                && other.address() != null
                && address.country().equals(other.address().country());
    }

    /// Returns whether the other order is in the same parcel as this one, or is to go into it. An
    /// order that is on hold stays out, unless it is packed already.
    public boolean travelsWith(Order other) {
        return state.boxId != null
                && state.boxId.equals(other.handover().boxId())
                && state.status == other.status()
                && Objects.equals(state.fulfilment, other.fulfilment())
                && Objects.equals(state.shipment, other.handover().shipment())
                && !isLeftOutOfBox()
                && !other.handover().isLeftOutOfBox();
    }

    private boolean isLeftOutOfBox() {
        return state.status == OrderStatus.PREPARING
                && order.holdInAnyStatus() != null
                && state.packedAt == null;
    }

    /// Returns whether the order was added to the box of another one.
    public boolean isAddedToBox() {
        return state.boxId != null && !state.boxId.equals(order.id());
    }

    /// Returns the order with which this order's box began, or null if it travels alone.
    public @Nullable OrderId boxId() {
        return state.boxId;
    }

    /// Returns the country of the order's address, even an erased one, or null if it has none.
    public @Nullable String country() {
        var address = state.fulfilment == null ? null : state.fulfilment.address();
        return address == null ? state.erasedCountry : address.country();
    }

    public @Nullable String erasedCountry() {
        return state.erasedCountry;
    }

    public @Nullable Shipment shipment() {
        return state.shipment;
    }

    public @Nullable Instant shippedAt() {
        return state.shippedAt;
    }

    /// The tracking numbers that were withdrawn, or replaced by a correction.
    public List<String> withdrawnNumbers() {
        return state.withdrawnNumbers;
    }

    public @Nullable Pickup pickup() {
        return state.pickup;
    }

    public @Nullable Instant receivedAt() {
        return state.receivedAt;
    }

    public @Nullable Instant addressChangedAt() {
        return state.addressChangedAt;
    }

    public @Nullable Instant sentToCellarAt() {
        return state.sentToCellarAt;
    }

    public @Nullable Instant packedAt() {
        return state.packedAt;
    }

    public @Nullable Instant contentsChangedAt() {
        return state.contentsChangedAt;
    }

    /// Returns the store in which the order was made ready, or else the one that its customer has
    /// chosen.
    public @Nullable StoreId storeId() {
        if (state.pickup != null) {
            return state.pickup.storeId();
        }
        return state.fulfilment == null ? null : state.fulfilment.storeId();
    }
}
