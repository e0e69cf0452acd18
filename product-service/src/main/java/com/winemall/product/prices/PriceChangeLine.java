package com.winemall.product.prices;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.product.catalogue.WineStatus;
import org.jspecify.annotations.Nullable;

/// What a price change does to one wine. Prices are in minor units.
///
/// @param title as it was at the time of the preview, like `oldPrice`
/// @param newPrice null if the rule gives the wine no other price
/// @param currentPrice null if the wine was deleted, like `status`
/// @param inSale whether a planned or open sale has the wine now
record PriceChangeLine(
        ProductId productId,
        LocalizedText title,
        long oldPrice,
        @Nullable Long newPrice,
        Outcome outcome,
        @Nullable Long currentPrice,
        @Nullable WineStatus status,
        boolean inSale) {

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
