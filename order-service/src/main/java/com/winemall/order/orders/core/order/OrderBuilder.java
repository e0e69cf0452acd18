package com.winemall.order.orders.core.order;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.Conditions;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Rehydrates a stored order. [OrderState] describes the fields. A builder is single-use, so that
/// it cannot change the order that it built. Not thread-safe.
public final class OrderBuilder {

    private @Nullable OrderState state;

    public OrderBuilder(
            Checkout checkout, Bill bill, OrderStatus status, long version, Instant updatedAt) {
        state = new OrderState(checkout, bill, status, version, updatedAt);
    }

    public Order build(Placement placement) {
        var order = new Order(placement, state());
        state = null;
        return order;
    }

    private OrderState state() {
        if (state == null) {
            throw new IllegalStateException("the order is already built");
        }
        return state;
    }

    public OrderBuilder reason(@Nullable CancelReason reason) {
        state().reason = reason;
        return this;
    }

    public OrderBuilder conditions(@Nullable Conditions conditions) {
        state().conditions = conditions;
        return this;
    }

    public OrderBuilder position(@Nullable Integer position) {
        state().position = position;
        return this;
    }

    public OrderBuilder paymentDueAt(@Nullable Instant paymentDueAt) {
        state().paymentDueAt = paymentDueAt;
        return this;
    }

    public OrderBuilder grace(boolean isCustomerAtProvider, @Nullable Instant endsAt) {
        state().isCustomerAtProvider = isCustomerAtProvider;
        state().graceEndsAt = endsAt;
        return this;
    }

    public OrderBuilder notifiedAt(@Nullable Instant notifiedAt) {
        state().notifiedAt = notifiedAt;
        return this;
    }

    public OrderBuilder offlinePayment(@Nullable OfflinePayment offlinePayment) {
        state().offlinePayment = offlinePayment;
        return this;
    }

    public OrderBuilder cancellation(Order.@Nullable Cancellation cancellation) {
        state().cancellation = cancellation;
        return this;
    }

    public OrderBuilder dueAt(@Nullable Instant dueAt) {
        state().dueAt = dueAt;
        return this;
    }

    public OrderBuilder sagaVersion(long sagaVersion) {
        state().sagaVersion = sagaVersion;
        return this;
    }

    public OrderBuilder fulfilment(@Nullable Fulfilment fulfilment) {
        state().fulfilment = fulfilment;
        return this;
    }

    public OrderBuilder erasedCountry(@Nullable String erasedCountry) {
        state().erasedCountry = erasedCountry;
        return this;
    }

    public OrderBuilder shipment(@Nullable Shipment shipment) {
        state().shipment = shipment;
        return this;
    }

    public OrderBuilder shippedAt(@Nullable Instant shippedAt) {
        state().shippedAt = shippedAt;
        return this;
    }

    public OrderBuilder boxId(@Nullable OrderId boxId) {
        state().boxId = boxId;
        return this;
    }

    public OrderBuilder withdrawnNumbers(List<String> withdrawnNumbers) {
        state().withdrawnNumbers = withdrawnNumbers;
        return this;
    }

    public OrderBuilder pickup(@Nullable Pickup pickup) {
        state().pickup = pickup;
        return this;
    }

    public OrderBuilder receivedAt(@Nullable Instant receivedAt) {
        state().receivedAt = receivedAt;
        return this;
    }

    public OrderBuilder paymentHold(@Nullable FulfilmentHold hold) {
        state().paymentHold = hold;
        return this;
    }

    public OrderBuilder heldForReview(boolean isHeld) {
        state().heldForReview = isHeld;
        return this;
    }

    public OrderBuilder heldForBlockedMailbox(boolean isHeld) {
        state().heldForBlockedMailbox = isHeld;
        return this;
    }

    public OrderBuilder claimedAt(@Nullable Instant claimedAt) {
        state().claimedAt = claimedAt;
        return this;
    }

    public OrderBuilder inDoubt(boolean inDoubt) {
        state().inDoubt = inDoubt;
        return this;
    }

    public OrderBuilder heldForWithdrawal(boolean isHeld) {
        state().heldForWithdrawal = isHeld;
        return this;
    }

    public OrderBuilder isShort(boolean isShort) {
        state().isShort = isShort;
        return this;
    }

    public OrderBuilder addressChangedAt(@Nullable Instant addressChangedAt) {
        state().addressChangedAt = addressChangedAt;
        return this;
    }

    public OrderBuilder sentToCellarAt(@Nullable Instant sentToCellarAt) {
        state().sentToCellarAt = sentToCellarAt;
        return this;
    }

    public OrderBuilder packedAt(@Nullable Instant packedAt) {
        state().packedAt = packedAt;
        return this;
    }

    public OrderBuilder refunded(boolean refunded) {
        state().refunded = refunded;
        return this;
    }

    public OrderBuilder unitsKept(@Nullable List<Integer> unitsKept) {
        state().unitsKept = unitsKept;
        return this;
    }

    public OrderBuilder basis(BillingBasis basis) {
        state().basis = basis;
        return this;
    }

    public OrderBuilder keptForBox(long keptForBox) {
        state().keptForBox = keptForBox;
        return this;
    }

    public OrderBuilder contentsChangedAt(@Nullable Instant contentsChangedAt) {
        state().contentsChangedAt = contentsChangedAt;
        return this;
    }

    public OrderBuilder deadlineCountsFrom(@Nullable Instant deadlineCountsFrom) {
        state().deadlineCountsFrom = deadlineCountsFrom;
        return this;
    }

    public OrderBuilder replaces(@Nullable OrderId replaces) {
        state().replaces = replaces;
        return this;
    }

    public OrderBuilder isReopened(boolean isReopened) {
        state().isReopened = isReopened;
        return this;
    }

    public OrderBuilder isCorrected(boolean isCorrected) {
        state().isCorrected = isCorrected;
        return this;
    }

    public OrderBuilder reinstates(@Nullable OrderId reinstates) {
        state().reinstates = reinstates;
        return this;
    }

    public OrderBuilder reinstatedAs(@Nullable OrderId reinstatedAs) {
        state().reinstatedAs = reinstatedAs;
        return this;
    }
}
