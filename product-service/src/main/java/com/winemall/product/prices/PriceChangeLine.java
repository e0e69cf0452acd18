package com.winemall.product.prices;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.product.TitleColumns;
import com.winemall.product.wine.WineStatus;
import org.jspecify.annotations.Nullable;

/// The effect of a bulk price change on one product.
///
/// @param productId the product ID
/// @param title the product title at preview time
/// @param oldPrice the price at preview time, in minor units of the shop's currency
/// @param newPrice the new price, in minor units of the shop's currency; absent if the rule yields
///   none
/// @param outcome the result for this product
/// @param currentPrice the current price, in minor units of the shop's currency; absent if the
///   product was deleted
/// @param status the product status; absent if the product was deleted
/// @param inSale whether the product is in a scheduled or open sale
record PriceChangeLine(
        ProductId productId,
        LocalizedText title,
        long oldPrice,
        @Nullable Long newPrice,
        Outcome outcome,
        @Nullable Long currentPrice,
        @Nullable WineStatus status,
        boolean inSale) {

    PriceChangeLine {
        title = TitleColumns.withKorean(title);
    }

    enum Outcome {
        PLANNED,
        /// The change is too small for its rounding.
        UNCHANGED,
        /// The price would be zero or less.
        TOO_LOW,
        TOO_HIGH,
        APPLIED,
        /// The wine got another price or size, or was deleted, between the preview and the change.
        CHANGED_MEANWHILE,
        UNDONE,
        /// The wine got another price or size, or was deleted, between the change and its undo.
        KEPT
    }
}
