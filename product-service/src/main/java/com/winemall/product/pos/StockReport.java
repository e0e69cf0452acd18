package com.winemall.product.pos;

import com.winemall.product.pos.StockUpdateResult.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One count or difference of a wine. It is the sum of the lines that have the same reference, such
/// as two scans on one receipt, or the counts of two shelves.
record StockReport(String reference, @Nullable String receiptKey, int quantity, Instant at) {

    static final int QUANTITY_MAX = 1_000_000;

    /// Returns empty if any of the lines is invalid, because the sum of the others would be wrong.
    ///
    /// @param now the current time, which caps timestamps from a POS whose clock is fast
    static Optional<StockReport> sumOf(List<UpdateLine> lines, UpdateKind kind, Instant now) {
        long sum = 0;
        for (var line : lines) {
            if (line.unreadable() != null
                    || (kind != UpdateKind.DIFFERENCES && line.quantity() < 0)) {
                return Optional.empty();
            }
            sum += line.quantity();
        }
        var first = lines.getFirst();
        return Math.abs(sum) > QUANTITY_MAX || first.at().isBefore(Instant.EPOCH)
                ? Optional.empty()
                : Optional.of(
                        new StockReport(
                                first.reference(),
                                first.receiptKey(),
                                (int) sum,
                                first.at().isAfter(now) ? now : first.at()));
    }

    /// Returns the outcome of a report that is not recorded yet.
    ///
    /// @param countedAt the time of the wine's latest count
    Outcome outcome(@Nullable Instant countedAt) {
        return countedAt == null || at.isAfter(countedAt) ? Outcome.RECORDED : Outcome.SUPERSEDED;
    }
}
