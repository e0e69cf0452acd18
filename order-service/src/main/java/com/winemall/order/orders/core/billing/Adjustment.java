package com.winemall.order.orders.core.billing;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.LineItem;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A partial cancellation or refund: the lines or money that one request removed from an order.
///
/// @param id the adjustment ID, which is also its refund's ID
/// @param orderVersion the order's version after the adjustment
/// @param removed units at their full price. A line without units stands for units that were
///   written off before, and are for sale again
/// @param before the order's bill before the adjustment
/// @param after the bill after the adjustment; without units if the order has ended
/// @param amount the refund, in minor units; 0 if the order was unpaid
/// @param retained the unrefunded cost of the removed units and their delivery, in minor units
/// @param repriced the price increase of the remaining units, in minor units
/// @param repricing the reasons for that increase; null if none were recorded
/// @param reason the internal reason, for staff
/// @param message the message for the customer
/// @param stockSettledAt when product-service confirmed the stock change
/// @param dueAt when `AdjustmentRules.handleDue` is called next
@RecordBuilder
public record Adjustment(
        AdjustmentId id,
        OrderId orderId,
        long orderVersion,
        List<LineItem> removed,
        Bill before,
        Bill after,
        long amount,
        long retained,
        long repriced,
        @Nullable Repricing repricing,
        @Nullable String reason,
        @Nullable String message,
        Instant requestedAt,
        @Nullable Instant stockSettledAt,
        @Nullable Instant dueAt)
        implements AdjustmentBuilder.With {

    public Adjustment {
        removed = List.copyOf(removed);
    }

    /// Creates the adjustment for a change of the bill. It has no notes yet.
    public static Adjustment requested(
            AdjustmentId id, Order order, BillChange change, List<LineItem> removed, Instant now) {
        var repricing = change.repricingCharged();
        return new Adjustment(
                id,
                order.id(),
                order.version(),
                removed,
                change.billBefore(),
                change.billAfter(),
                change.refund(),
                change.retained(),
                repricing.total(),
                repricing.orNull(),
                null,
                null,
                now,
                null,
                null);
    }

    /// Creates an adjustment that only restocks written-off units of lines, and refunds nothing.
    public static Adjustment restocking(
            AdjustmentId id, Order order, List<LineItem> lines, Instant now) {
        return new Adjustment(
                id,
                order.id(),
                order.version(),
                lines.stream().map(it -> it.withUnits(0)).toList(),
                order.bill(),
                order.bill(),
                0,
                0,
                0,
                null,
                null,
                null,
                now,
                null,
                null);
    }

    /// Returns the part of the amount that is for the delivery.
    public long delivery() {
        return Math.clamp(before.deliveryCost() - after.deliveryCost(), 0, amount);
    }

    public boolean isStockSettled() {
        return removed.isEmpty() || stockSettledAt != null;
    }

    public Adjustment with(@Nullable Instant settledAt, @Nullable Instant due) {
        return with(reason, message, settledAt, due);
    }

    public boolean hasNotes() {
        return reason != null || message != null;
    }

    public Adjustment withoutNotes() {
        return with(null, null, stockSettledAt, dueAt);
    }

    public Adjustment withNotes(@Nullable String newReason, @Nullable String newMessage) {
        return with(newReason, newMessage, stockSettledAt, dueAt);
    }

    private Adjustment with(
            @Nullable String newReason,
            @Nullable String newMessage,
            @Nullable Instant settledAt,
            @Nullable Instant due) {
        return with().reason(newReason)
                .message(newMessage)
                .stockSettledAt(settledAt)
                .dueAt(due)
                .build();
    }
}
