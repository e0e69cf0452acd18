package com.winemall.order.orders.core.adjustments;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.billing.Bill;
import com.winemall.order.orders.core.billing.LineItem;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The lines or the money that one request took out of an order.
///
/// @param id also the id of its refund
/// @param orderVersion the order's version after the adjustment
/// @param removed units at their full price. A line without units stands for units that were
///   written off before, and are for sale again
/// @param before the order's bill before the adjustment
/// @param after has no units if the order has ended
/// @param amount to be refunded, in minor units; 0 if the order was not paid yet
/// @param retained what the removed units and their delivery had cost and is not refunded, in minor
///   units
/// @param repriced by how much the rest became dearer, in minor units
/// @param reason only staff read it
/// @param message what staff wrote for the customer
/// @param stockSettledAt when product-service had taken the removed units back
/// @param dueAt when [AdjustmentRules#handleDue] is called next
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
        @Nullable String reason,
        @Nullable String message,
        Instant requestedAt,
        @Nullable Instant stockSettledAt,
        @Nullable Instant dueAt) {

    public Adjustment {
        removed = List.copyOf(removed);
    }

    /// Returns the part of the amount that is for the delivery.
    public long delivery() {
        return Math.clamp(before.deliveryCost() - after.deliveryCost(), 0, amount);
    }

    public boolean isStockSettled() {
        return removed.isEmpty() || stockSettledAt != null;
    }

    Adjustment with(@Nullable Instant settledAt, @Nullable Instant due) {
        return with(reason, message, settledAt, due);
    }

    boolean hasNotes() {
        return reason != null || message != null;
    }

    Adjustment withoutNotes() {
        return with(null, null, stockSettledAt, dueAt);
    }

    private Adjustment with(
            @Nullable String why,
            @Nullable String words,
            @Nullable Instant settledAt,
            @Nullable Instant due) {
        return new Adjustment(
                id,
                orderId,
                orderVersion,
                removed,
                before,
                after,
                amount,
                retained,
                repriced,
                why,
                words,
                requestedAt,
                settledAt,
                due);
    }
}
