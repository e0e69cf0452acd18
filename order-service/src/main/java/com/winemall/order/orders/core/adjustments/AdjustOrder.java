package com.winemall.order.orders.core.adjustments;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReturnReason;
import com.winemall.order.orders.core.Order;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A refund by staff.
///
/// @param lines to take back; may be empty
/// @param amount in minor units; null for what the lines cost
/// @param reason for colleagues
/// @param message for the customer
/// @param restock whether the units are sold again
/// @param amountFor whose price is lowered by the part of the amount that is not for the lines
/// @param besideWithdrawals true if the lines are other units than those that the customer is
///   giving back
/// @param returnReason for all lines. If it is null, units that are given back have the reason that
///   the customer has stated, and the others are the shop's fault
public record AdjustOrder(
        List<OrderLine> lines,
        @Nullable Long amount,
        String reason,
        @Nullable String message,
        boolean restock,
        AmountFor amountFor,
        boolean besideWithdrawals,
        @Nullable ReturnReason returnReason) {

    public AdjustOrder {
        lines = List.copyOf(lines);
    }

    /// Creates a refund that names no wine for its amount, and includes units that are given back.
    public AdjustOrder(
            List<OrderLine> lines,
            @Nullable Long amount,
            String reason,
            @Nullable String message,
            boolean restock) {
        this(lines, amount, reason, message, restock, new AmountFor.WholeOrder(), false, null);
    }

    public sealed interface AmountFor {

        record WholeOrder() implements AmountFor {}

        record Wine(ProductId productId) implements AmountFor {}

        record Delivery() implements AmountFor {}
    }

    public sealed interface Outcome {

        record Adjusted(Order order, Adjustment adjustment) implements Outcome {}

        /// The request has created no adjustment. Either its lines or the whole order were already
        /// cancelled, or it cancelled all that was left, and the order has ended.
        record Settled(Order order) implements Outcome {}

        record NotPossible(Order order, String detail) implements Outcome {}

        /// The order does not have these units, or the amount is more than is left to refund.
        record TooMuch(String detail) implements Outcome {}
    }
}
