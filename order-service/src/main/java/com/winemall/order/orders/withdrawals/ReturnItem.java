package com.winemall.order.orders.withdrawals;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Titled;
import com.winemall.contracts.pricing.PricedLine;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Complete mixed cases, or units of one wine.
///
/// @param productId the product ID; absent for a mixed case
/// @param caseId the mixed case ID; absent for a wine
/// @param title the name of the wine or the case
/// @param quantity the number of units or cases
/// @param packSize the number of bottles per unit; absent for single bottles and mixed cases
/// @param caseName the mixed case that these units are a part of
/// @param wines the wines in all of these cases; absent for a wine
record ReturnItem(
        @Nullable ProductId productId,
        @Nullable UUID caseId,
        @JsonIgnore LocalizedText title,
        int quantity,
        @Nullable Integer packSize,
        @Nullable LocalizedText caseName,
        @Nullable List<ReturnItemWine> wines)
        implements Titled {

    static List<ReturnItem> allOf(List<PricedLine> lines) {
        return lines.stream().map(ReturnItem::of).toList();
    }

    private static ReturnItem of(PricedLine line) {
        var contents = line.contents();
        return contents == null
                ? new ReturnItem(
                        line.productId(),
                        null,
                        line.title(),
                        line.quantity(),
                        line.packSize(),
                        line.caseName(),
                        null)
                : new ReturnItem(
                        null,
                        line.productId().value(),
                        line.title(),
                        line.quantity(),
                        null,
                        null,
                        contents.stream()
                                .map(it ->
                                        new ReturnItemWine(
                                                it.productId(), it.title(), it.quantity()))
                                .toList());
    }

    /// One wine of a mixed case.
    ///
    /// @param productId the product ID
    /// @param title the wine's name
    /// @param quantity the number of units in all cases of the item
    record ReturnItemWine(ProductId productId, @JsonIgnore LocalizedText title, int quantity)
            implements Titled {}
}
