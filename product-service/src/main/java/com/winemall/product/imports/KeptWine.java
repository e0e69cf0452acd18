package com.winemall.product.imports;

import com.winemall.contracts.ProductId;
import java.util.List;

/// A product whose import could not be fully undone.
///
/// @param id the product ID
/// @param title the product title
/// @param reason why the product was kept
/// @param fields the fields that were not restored; empty for a new product
record KeptWine(ProductId id, String title, Reason reason, List<String> fields) {

    enum Reason {
        ORDERED,
        IN_SALE,
        /// A new wine is part of a mixed case, which would be archived without it.
        IN_MIXED_CASE,
        /// Staff or a later import have changed the wine, or a new wine has got a photo.
        EDITED,
        /// Bottles of a new wine were received or written off.
        STOCK_CHANGED,
        /// Bottles of a new wine were ordered from the supplier.
        REORDERED,
        /// Another wine has the former SKU now.
        SKU_TAKEN
    }
}
