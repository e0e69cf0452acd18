package com.winemall.product.pos;

import com.winemall.contracts.ProductId;
import com.winemall.product.stock.core.PosSaleSources;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result or preview of a stock update.
///
/// @param lines the result of each line
/// @param wines the products whose stock changes
/// @param replacesFile whether the file takes the place of one with the same `day` and `reference`,
///   so that only the differences count
record StockUpdateResult(
        List<StockLineResult> lines, List<WineStockChange> wines, boolean replacesFile) {

    /// The result of one stock update line.
    ///
    /// @param line the position in the request or row in the file, starting at 1
    /// @param number the product identifier given in the line
    /// @param outcome the result. `SUPERSEDED` means that a later count already covers the line,
    ///   and `CONFLICT` that the same reference or count time was recorded with another quantity
    /// @param productId the ID of the matched product, if any
    /// @param unreadable the cell of a file's row that cannot be read, if any
    record StockLineResult(
            int line,
            String number,
            Outcome outcome,
            @Nullable ProductId productId,
            @Nullable UnreadableCell unreadable) {}

    /// The stock change of one product.
    ///
    /// @param productId the product ID
    /// @param title the product title
    /// @param change the change in the number of units in the shop
    /// @param taking the sources of the units, for a decrease
    record WineStockChange(
            ProductId productId, String title, int change, @Nullable PosSaleSources taking) {}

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
