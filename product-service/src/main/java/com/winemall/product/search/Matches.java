package com.winemall.product.search;

import java.util.List;
import java.util.UUID;

/// The products that typed words find.
///
/// @param ids the best first
record Matches(List<UUID> ids, Kind kind) {

    enum Kind {
        /// Every word was found, perhaps in another Korean spelling.
        EXACT,
        /// Every word was found, but some only by allowing for a typo.
        NEAR,
        /// Only some words were found.
        PARTIAL
    }
}
