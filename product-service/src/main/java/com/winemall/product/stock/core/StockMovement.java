package com.winemall.product.stock.core;

import com.winemall.contracts.ProductId;
import org.jspecify.annotations.Nullable;

/// A change of the units on hand.
///
/// @param quantity the change in units; negative when units were sold or written off
/// @param reference the reference, unique for a product and kind
/// @param reason the reason for a correction
public record StockMovement(
        ProductId productId, Kind kind, int quantity, String reference, @Nullable String reason) {

    /// Begins the reference of units that have left the shop although the ledger did not have them.
    public static final String FOUND = "found/";

    public StockMovement(ProductId productId, Kind kind, int quantity, String reference) {
        this(productId, kind, quantity, reference, null);
    }

    static StockMovement of(Hold hold, Kind kind, int quantity) {
        return new StockMovement(hold.productId(), kind, quantity, hold.orderId().toString());
    }

    public enum Kind {
        INITIAL,
        RECEIVED,
        SOLD,
        RETURNED,
        CORRECTED,
        /// The units were sold at the POS.
        POS,
        /// These units were taken from paid orders for a POS sale, or returned to them if the
        /// quantity is negative.
        SHORT
    }
}
