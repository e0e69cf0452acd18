package com.winemall.product.pointofsale;

import com.winemall.contracts.ProductId;
import com.winemall.product.stock.CounterSaleSources;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an update has done, or would do.
///
/// @param wines those whose stock changes
record StockUpdateResult(List<StockLineResult> lines, List<WineStockChange> wines) {

    /// @param line the position in the call or the row in the file, from 1
    /// @param number by which the line names its wine
    record StockLineResult(
            int line, String number, Outcome outcome, @Nullable ProductId productId) {}

    /// @param change of the units that are in the shop
    /// @param taking where the units of a decrease come from
    record WineStockChange(
            ProductId productId, String title, int change, @Nullable CounterSaleSources taking) {}

    enum Outcome {
        RECORDED,
        ALREADY_RECORDED,
        /// The wine was counted later, so its stock already reflects the line.
        SUPERSEDED,
        /// The same reference, or a count of the same time, was recorded with another quantity.
        CONFLICT,
        UNKNOWN,
        AMBIGUOUS,
        /// The line cannot be read, or another one that would be added to it.
        INVALID
    }
}
