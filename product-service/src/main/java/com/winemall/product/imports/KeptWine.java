package com.winemall.product.imports;

import com.winemall.contracts.ProductId;
import java.util.List;

/// A wine whose import could not be undone, or only in part.
///
/// @param fields those that have not got their former values; empty for a new wine
record KeptWine(ProductId id, String title, Reason reason, List<String> fields) {

    enum Reason {
        ORDERED,
        IN_SALE,
        /// Staff or a later import have changed the wine, or a new wine has got a photo.
        EDITED,
        /// Bottles of a new wine were received or written off.
        STOCK_CHANGED,
        /// The supplier was asked for bottles of a new wine.
        REORDERED,
        /// Another wine has the former SKU now.
        SKU_TAKEN
    }
}
