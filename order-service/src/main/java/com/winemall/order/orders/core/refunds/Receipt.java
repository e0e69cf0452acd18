package com.winemall.order.orders.core.refunds;

import com.winemall.contracts.order.WithdrawalReason;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What staff record when a return arrives.
///
/// @param lines at least one, and each line of the return at most once
/// @param deduction the amount withheld from the refund, in minor units
/// @param message the message sent to the customer with the refund
/// @param closesReturn whether the missing units are no longer awaited, and so count as kept
public record Receipt(
        List<Line> lines, long deduction, @Nullable String message, boolean closesReturn) {

    public Receipt {
        lines = List.copyOf(lines);
    }

    /// @param id the ID of a [Withdrawal]
    /// @param quantity the units received; null for all
    /// @param restock whether they are sold again
    /// @param reason the return reason; null keeps the customer's
    public record Line(
            UUID id,
            @Nullable Integer quantity,
            boolean restock,
            @Nullable WithdrawalReason reason) {}
}
