package com.winemall.order.orders.core;

import com.winemall.contracts.OrderId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The lines or the money that one request took out of an order.
///
/// @param id also the id of its refund
/// @param orderVersion the order's version after the reduction
/// @param removed units with their price and their share of the discount
/// @param amount to be refunded, in minor units; 0 if the order was not paid yet
/// @param retained what the removed units and their delivery had cost and is not refunded, in minor
///   units
/// @param reason only staff read it
/// @param message what staff wrote for the customer
/// @param stockSettledAt when product-service had taken the removed units back
/// @param dueAt when [ReductionRules#handleDue] is called next
public record Reduction(
        ReductionId id,
        OrderId orderId,
        long orderVersion,
        List<LineItem> removed,
        long amount,
        long retained,
        @Nullable String reason,
        @Nullable String message,
        Instant requestedAt,
        @Nullable Instant stockSettledAt,
        @Nullable Instant dueAt) {

    public Reduction {
        removed = List.copyOf(removed);
    }

    public boolean isStockSettled() {
        return removed.isEmpty() || stockSettledAt != null;
    }

    Reduction with(@Nullable Instant settledAt, @Nullable Instant due) {
        return new Reduction(
                id,
                orderId,
                orderVersion,
                removed,
                amount,
                retained,
                reason,
                message,
                requestedAt,
                settledAt,
                due);
    }
}
