package com.winemall.order.orders.core.billing;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.AmountFor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A refund by staff.
///
/// @param lines the lines to refund; may be empty
/// @param amount the refund in minor units; null for the cost of the lines
/// @param reason the internal reason, for staff
/// @param message the message for the customer
/// @param restock whether to restock the units
/// @param amountFor the item whose price is reduced by any amount beyond the lines
/// @param separateFromWithdrawals whether the lines are in addition to the units that the customer
///   is returning
/// @param withdrawalReason the reason for all lines. If null, returned units keep the customer's
///   reason, and the others are the shop's fault
public record AdjustOrder(
        List<OrderLine> lines,
        @Nullable Long amount,
        String reason,
        @Nullable String message,
        boolean restock,
        AmountFor amountFor,
        boolean separateFromWithdrawals,
        @Nullable WithdrawalReason withdrawalReason) {

    public AdjustOrder {
        lines = List.copyOf(lines);
    }

    /// Creates a refund whose amount is tied to no wine, and which includes units being returned.
    public AdjustOrder(
            List<OrderLine> lines,
            @Nullable Long amount,
            String reason,
            @Nullable String message,
            boolean restock) {
        this(lines, amount, reason, message, restock, new AmountFor.WholeOrder(), false, null);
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
