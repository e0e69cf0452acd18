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

/// An order's mutable state. Only its [Order] and that order's views can reach it. Not thread-safe.
///
/// A new field needs a line here, an accessor in [Order] or in the view of its subject, a method in
/// [OrderBuilder], and two lines in `OrderRowMapper`.
final class OrderState {

    Checkout checkout;
    Bill bill;
    OrderStatus status;

    /// Only [OrderRevision] changes the version and its time.
    long version;

    Instant updatedAt;
    @Nullable CancelReason reason;

    /// This is null before the order is placed.
    @Nullable Conditions conditions;

    /// The position in the backorder queue, from 1.
    @Nullable Integer position;

    @Nullable Instant paymentDueAt;
    @Nullable Instant notifiedAt;

    /// See [GracePeriod#isCustomerAtProvider].
    boolean isCustomerAtProvider;

    /// See [GracePeriod#endsAt].
    @Nullable Instant graceEndsAt;

    /// This is null unless the customer has chosen to pay at pick-up or by transfer.
    @Nullable OfflinePayment offlinePayment;

    /// The cancellation is present if it was requested while the saga was deciding, or if staff
    /// wrote a note or a message with it.
    Order.@Nullable Cancellation cancellation;

    /// The time at which `LockedOrder.handleDue` is called next. An ended order has a due time
    /// until its saga has ended, too.
    @Nullable Instant dueAt;

    /// The version of the last outcome that was applied.
    long sagaVersion;

    /// This is null if the customer has not chosen. Staff may then hand the order over or ship it.
    @Nullable Fulfilment fulfilment;

    /// The country of an address that was erased, which the order's bookings still need.
    @Nullable String erasedCountry;

    @Nullable Shipment shipment;

    /// When its first parcel was recorded. This is null without a shipment.
    @Nullable Instant shippedAt;

    /// The order with which the box began; null unless orders travel together. See `BoxRules`.
    @Nullable OrderId boxId;

    /// The tracking numbers that were withdrawn, or replaced by a correction.
    List<String> withdrawnNumbers = List.of();

    /// This is null until the order has been made ready in a store.
    @Nullable Pickup pickup;

    /// When the order was delivered or collected.
    @Nullable Instant receivedAt;

    /// The hold that follows from the payment: `TEST_PAYMENT`, `DISPUTE` or `CHARGEBACK`. Every
    /// other cause has a field of its own, so that ending one hold never ends another.
    @Nullable FulfilmentHold paymentHold;

    /// See [FulfilmentHold#REVIEW].
    boolean heldForReview;

    /// See [FulfilmentHold#BLOCKED_MAILBOX].
    boolean heldForBlockedMailbox;

    /// See [FulfilmentHold#IN_DOUBT].
    boolean inDoubt;

    /// See [FulfilmentHold#SHORT].
    boolean isShort;

    /// See [FulfilmentHold#WITHDRAWAL].
    boolean heldForWithdrawal;

    /// This is null if the order still has the address with which it was paid.
    @Nullable Instant addressChangedAt;

    /// From this time on, a parcel may be made up and leave before the shop records it.
    @Nullable Instant sentToCellarAt;

    /// From this time on, the address is final.
    @Nullable Instant packedAt;

    /// Whether all money was refunded after the order had left the shop.
    boolean refunded;

    /// See `BillingState.unitsKept`.
    @Nullable List<Integer> unitsKept;

    BillingBasis basis = BillingBasis.NONE;

    /// See `BillingState.keptForBox`.
    long keptForBox;

    /// When units were last taken out of the paid order. This is null again once staff have
    /// compared the box with the order.
    @Nullable Instant contentsChangedAt;

    /// Closed days from this time on have yet to be added to the deadline to pay or to collect.
    @Nullable Instant deadlineCountsFrom;

    /// The order whose bottles this one replaces at no charge.
    @Nullable OrderId replaces;

    /// See `OfflinePaymentState.isReopened`.
    boolean isReopened;

    /// See `OfflinePaymentState.isCorrected`.
    boolean isCorrected;

    /// The lapsed order whose late money this one got. See `ReinstatementRules`.
    @Nullable OrderId reinstates;

    @Nullable OrderId reinstatedAs;

    /// When an account claimed the order from a guest.
    @Nullable Instant claimedAt;

    OrderState(Checkout checkout, Bill bill, OrderStatus status, long version, Instant updatedAt) {
        this.checkout = checkout;
        this.bill = bill;
        this.status = status;
        this.version = version;
        this.updatedAt = updatedAt;
    }

    /// Returns the state of a new order, about which the saga has yet to decide.
    static OrderState pending(
            List<LineItem> lines, Checkout checkout, OrderTimes times, Instant now) {
        var state = new OrderState(checkout, new Bill(lines, 0, 0, 0), OrderStatus.PENDING, 1, now);
        state.dueAt = now.plus(times.outcomeTimeout());
        return state;
    }
}
