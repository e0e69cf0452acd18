package com.winemall.order.orders.core.fulfilment;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderBatch;
import com.winemall.order.orders.core.OrderRevision;
import com.winemall.order.orders.core.OrderRevision.Change;
import com.winemall.order.orders.core.OrderState;
import com.winemall.order.orders.core.OrderStatus;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A view of an order's fulfilment state: its box, packing, and shipment or pick-up. The rules in
/// this package decide which transitions are allowed. Not thread-safe.
public final class Handover {

    private final Order order;
    private final OrderState state;
    private final OrderRevision revision;

    @Internal
    public Handover(Order order, OrderState state) {
        this.order = order;
        this.state = state;
        this.revision = order.revision();
    }

    void setBox(OrderId first) {
        revision.edit().boxId = first;
    }

    /// An order that was added to a box leaves it.
    void choose(Fulfilment wanted, long deliveryCost, OrderBatch batch) {
        moveTo(wanted, batch);
        revision.edit().boxId = null;
        order.setBill(state.bill.withDeliveryCost(deliveryCost));
    }

    void changeAddress(Fulfilment wanted, OrderBatch batch) {
        moveTo(wanted, batch);
        revision.edit().addressChangedAt =
                state.status == OrderStatus.PREPARING ? revision.now() : state.addressChangedAt;
    }

    /// The VAT changes first, because its rules compare the new place with the present one.
    private void moveTo(Fulfilment wanted, OrderBatch batch) {
        new VatRules(order, batch).moveTo(wanted);
        revision.edit().fulfilment = wanted;
    }

    void setPacked(boolean isPacked) {
        revision.edit().packedAt = isPacked ? revision.now() : null;
    }

    /// Notes that a slip or a box from before now has too many units. That also holds for an order
    /// on its way, in case its shipment is withdrawn.
    @Internal
    public void markContentsChanged() {
        if (state.status.isInShop() || state.status == OrderStatus.SHIPPING) {
            revision.edit().contentsChangedAt = revision.now();
        }
        if (state.status.isInShop()) {
            revision.edit().packedAt = null;
        }
    }

    void markContentsChecked() {
        revision.edit().contentsChangedAt = null;
    }

    void ship(Shipment by) {
        withdrawNumbersExcept(by.trackingNumbers());
        if (state.shipment == null) {
            revision.edit().shippedAt = revision.now();
        }
        revision.edit().shipment = by;
        order.move(OrderStatus.SHIPPING, null);
    }

    void withdrawShipment() {
        withdrawNumbersExcept(List.of());
        revision.edit().shipment = null;
        revision.edit().shippedAt = null;
        revision.edit().packedAt = state.contentsChangedAt == null ? state.packedAt : null;
        order.move(OrderStatus.PREPARING, null);
    }

    private void withdrawNumbersExcept(List<String> kept) {
        var present = state.shipment == null ? List.<String>of() : state.shipment.trackingNumbers();
        revision.edit().withdrawnNumbers =
                Stream.concat(state.withdrawnNumbers.stream(), present.stream())
                        .filter(it -> !kept.contains(it))
                        .distinct()
                        .toList();
    }

    void deliver() {
        revision.edit().receivedAt = revision.now();
        order.move(OrderStatus.DELIVERED, null);
    }

    void withdrawDelivery() {
        revision.edit().receivedAt = null;
        order.move(OrderStatus.SHIPPING, null);
    }

    @Internal
    public void makeReady(Pickup waiting) {
        setCounter(null);
        revision.edit().pickup = waiting;
        order.move(OrderStatus.READY, waiting.collectBy());
    }

    void withdrawReadiness() {
        revision.edit().pickup = null;
        order.move(OrderStatus.PREPARING, null);
    }

    void setPickup(Pickup next) {
        if (state.pickup == null) {
            setCounter(next);
        } else {
            revision.edit(Change.INTERNAL).pickup = next;
        }
    }

    private void setCounter(@Nullable Pickup next) {
        if (state.offlinePayment != null) {
            revision.edit(Change.INTERNAL).offlinePayment = state.offlinePayment.withCounter(next);
        }
    }

    /// Returns the pick-up for which the customer can come now. An order that is paid at the
    /// counter has one without being READY.
    @Nullable Pickup openPickup() {
        if (state.status == OrderStatus.READY) {
            return state.pickup;
        }
        var counter = state.offlinePayment == null ? null : state.offlinePayment.counter();
        return counter == null || state.status.isEnded() || state.status.isUndecided()
                ? null
                : counter.in(Objects.requireNonNull(storeId()))
                        .until(Objects.requireNonNull(state.paymentDueAt));
    }

    /// Returns the code with which the order can be collected now, or null if there is none.
    public @Nullable String code() {
        var open = openPickup();
        return open == null ? null : open.code();
    }

    void collect(Pickup ended) {
        setCounter(null);
        revision.edit().pickup = ended;
        revision.edit().receivedAt = revision.now();
        order.move(OrderStatus.COLLECTED, null);
    }

    boolean goesToCountryOf(Fulfilment other) {
        var own = state.fulfilment == null ? null : state.fulfilment.address();
        return own != null
                && other.address() != null
                && own.country().equals(other.address().country());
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
                && state.hold != null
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
