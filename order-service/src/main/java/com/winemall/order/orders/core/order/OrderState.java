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
import com.winemall.order.orders.core.pricing.LineItem;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An order's mutable state. The fields are public for rehydration only: afterwards its [Order]
/// owns this object, and only the rules change it. Not thread-safe.
///
/// A new field needs a line here, an accessor in [Order] or in the view of its subject, and two
/// lines in `OrderRows`.
public final class OrderState {

    public Checkout checkout;
    public Bill bill;
    public OrderStatus status;

    /// Only [OrderRevision] changes the version and its time.
    public long version;

    public Instant updatedAt;
    public @Nullable CancelReason reason;

    /// This is null before the order is placed.
    public @Nullable Conditions conditions;

    /// The position in the backorder queue, from 1.
    public @Nullable Integer position;

    public @Nullable Instant paymentDueAt;
    public @Nullable Instant toldAt;

    /// This is null unless the customer has chosen to pay at pick-up or by transfer.
    public @Nullable OfflinePayment offlinePayment;

    /// The cancellation is present if it was requested while the saga was deciding, or if staff
    /// wrote a note or a message with it.
    public Order.@Nullable Cancellation cancellation;

    /// The time at which `LockedOrder.handleDue` is called next. An ended order has a due time
    /// until its saga has ended, too.
    public @Nullable Instant dueAt;

    /// The version of the last outcome that was applied.
    public long sagaVersion;

    /// This is null if the customer has not chosen. Staff may then hand the order over or ship it.
    public @Nullable Fulfilment fulfilment;

    /// The country of an address that was erased, which the order's bookings still need.
    public @Nullable String erasedCountry;

    public @Nullable Shipment shipment;

    /// When its first parcel was recorded. This is null for a shipment of version 1.0.0.
    public @Nullable Instant shippedAt;

    /// The order with which the box began; null unless orders travel together. See `BoxRules`.
    public @Nullable OrderId boxId;

    /// The tracking numbers that were withdrawn, or replaced by a correction.
    public List<String> withdrawnNumbers = List.of();

    /// This is null until the order has been made ready in a store.
    public @Nullable Pickup pickup;

    /// When the order was delivered or collected.
    public @Nullable Instant receivedAt;

    /// This is null unless the order is on hold.
    public @Nullable FulfilmentHold hold;

    /// See [FulfilmentHold#IN_DOUBT], which is never stored in [#hold].
    public boolean inDoubt;

    /// See [FulfilmentHold#SHORT], which is never stored in [#hold].
    public boolean isShort;

    /// This is null if the order still has the address with which it was paid.
    public @Nullable Instant addressChangedAt;

    /// From this time on, the address is final.
    public @Nullable Instant packedAt;

    /// Whether all money was refunded after the order had left the shop.
    public boolean refunded;

    /// See `BillingState.unitsKept`.
    public @Nullable List<Integer> unitsKept;

    public BillingBasis basis = BillingBasis.NONE;

    /// See `BillingState.keptForBox`.
    public long keptForBox;

    /// When units were last taken out of the paid order. This is null again once staff have
    /// compared the box with the order.
    public @Nullable Instant contentsChangedAt;

    /// Closed days from this time on have yet to be added to the deadline to pay or to collect.
    public @Nullable Instant deadlineCountsFrom;

    /// The order whose bottles this one replaces at no charge.
    public @Nullable OrderId replaces;

    /// See `OfflinePaymentState.isReopened`.
    public boolean isReopened;

    /// See `OfflinePaymentState.isCorrected`.
    public boolean isCorrected;

    /// The lapsed order whose late money this one got. See `ReinstatementRules`.
    public @Nullable OrderId reinstates;

    public @Nullable OrderId reinstatedAs;

    public OrderState(
            Checkout checkout, Bill bill, OrderStatus status, long version, Instant updatedAt) {
        this.checkout = checkout;
        this.bill = bill;
        this.status = status;
        this.version = version;
        this.updatedAt = updatedAt;
    }

    /// Returns the state of a new order, about which the saga has yet to decide.
    public static OrderState pending(
            List<LineItem> lines, Checkout checkout, OrderTimes times, Instant now) {
        var state = new OrderState(checkout, new Bill(lines, 0, 0, 0), OrderStatus.PENDING, 1, now);
        state.dueAt = now.plus(times.outcomeTimeout());
        return state;
    }
}
