package com.winemall.order.orders.core;

import com.winemall.contracts.CancelReason;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of an order that changes. The fields are public so that a stored order can be restored.
/// Afterwards only its [Order] has this object, and only the rules change it.
///
/// A new field needs a line here, an accessor in [Order], and two lines in `OrderRows`.
public final class OrderState {

    public Order.Checkout checkout;
    public Bill bill;
    public OrderStatus status;

    /// Grows with every change that the customer sees.
    public long version;

    public Instant updatedAt;
    public @Nullable CancelReason reason;

    /// The position in the queue for stock, from 1.
    public @Nullable Integer position;

    public @Nullable Instant paymentDueAt;

    /// Is present if a cancellation was requested while the saga was deciding, or has words of
    /// staff.
    public Order.@Nullable Cancellation cancellation;

    /// When [LockedOrder#handleDue] is called next. An ended order keeps it until its saga has
    /// ended, too.
    public @Nullable Instant dueAt;

    /// The version of the last outcome that was applied.
    public long sagaVersion;

    /// Is absent if staff may choose between handing the order over and shipping it.
    public @Nullable Fulfilment fulfilment;

    public Order.@Nullable Shipment shipment;

    /// The tracking numbers of all shipments that were withdrawn.
    public List<String> withdrawnNumbers = List.of();

    /// Is absent until the order was ready in a store.
    public @Nullable Pickup pickup;

    /// When the order was delivered or collected.
    public @Nullable Instant receivedAt;

    /// Is absent if nothing keeps the order from being sent.
    public @Nullable FulfilmentHold hold;

    /// Is absent if the order still has the address with which it was paid.
    public @Nullable Instant addressChangedAt;

    /// From this time on, the address is final.
    public @Nullable Instant packedAt;

    /// Whether all money was refunded after the order had left the shop.
    public boolean refunded;

    public OrderState(
            Order.Checkout checkout,
            Bill bill,
            OrderStatus status,
            long version,
            Instant updatedAt) {
        this.checkout = checkout;
        this.bill = bill;
        this.status = status;
        this.version = version;
        this.updatedAt = updatedAt;
    }
}
