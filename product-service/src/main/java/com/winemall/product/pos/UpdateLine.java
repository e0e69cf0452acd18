package com.winemall.product.pos;

import com.winemall.contracts.ProductId;
import com.winemall.product.pos.StockUpdateResult.Outcome;
import com.winemall.product.pos.StockUpdateResult.StockLineResult;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A line of a request, or a row of a file.
///
/// @param line its position, from 1
/// @param reference the reference that identifies a difference or a count among those of its wine
/// @param receiptKey the [ReceiptKey] of a file's row, unless a [SalesDay] identifies it
/// @param period when a file says that the units moved, if it does
/// @param at when the units count as sold or counted
/// @param unreadable the cell that makes the line invalid, if any
@RecordBuilder
record UpdateLine(
        int line,
        WineNumber wine,
        int quantity,
        String reference,
        @Nullable String receiptKey,
        @Nullable Period period,
        Instant at,
        @Nullable UnreadableCell unreadable)
        implements UpdateLineBuilder.With {

    static UpdateLine undated(
            int line, WineNumber wine, int quantity, String reference, Instant at) {
        return new UpdateLine(line, wine, quantity, reference, null, null, at, null);
    }

    /// Whether the units may have moved either before or after this time.
    boolean spans(@Nullable Instant time) {
        return time != null && period != null && period.from().isBefore(time) && time.isBefore(at);
    }

    StockLineResult result(Outcome outcome, @Nullable ProductId product) {
        return new StockLineResult(line, wine.displayText(), outcome, product, unreadable);
    }
}
