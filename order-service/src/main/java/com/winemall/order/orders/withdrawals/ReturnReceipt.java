package com.winemall.order.orders.withdrawals;

import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.orders.core.refunds.Receipt;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request to receive a return, or a part of it.
///
/// @param lines the lines that have arrived
/// @param deduction the amount to withhold from the refund, in minor units of the shop's currency
/// @param message a message for the customer, shown on the order page and in the refund email
/// @param close true to stop waiting for the missing units, which then count as kept
record ReturnReceipt(
        @NotNull @Size(min = 1, max = ReturnReceipt.LINES_MAX)
                List<@NotNull @Valid ReceivedLine> lines,
        @Nullable @Min(0) Long deduction,
        @Nullable @Size(max = 500) String message,
        @Nullable Boolean close)
        implements StrictBody {

    static final int LINES_MAX = 1_000;

    List<UUID> lineIds() {
        return lines.stream().map(ReceivedLine::id).toList();
    }

    Receipt toReceipt() {
        if (lineIds().stream().distinct().count() < lines.size()) {
            throw ProblemException.invalid("lines", "must have each line only once");
        }
        return new Receipt(
                lines.stream()
                        .map(it ->
                                new Receipt.Line(it.id(), it.quantity(), it.restock(), it.reason()))
                        .toList(),
                Objects.requireNonNullElse(deduction, 0L),
                message == null || message.isBlank() ? null : message.strip(),
                Boolean.TRUE.equals(close));
    }

    /// A line of a return that has arrived.
    ///
    /// @param id the line ID
    /// @param restock whether to return the units to stock
    /// @param quantity the units received; defaults to all. Any remainder becomes another line
    /// @param reason the corrected return reason, which replaces the customer's
    record ReceivedLine(
            @NotNull UUID id,
            @NotNull Boolean restock,
            @Nullable @Min(1) @Max(999) Integer quantity,
            @Nullable WithdrawalReason reason)
            implements StrictBody {}
}
