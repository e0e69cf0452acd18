package com.winemall.product.catalogue;

import java.util.List;

/// The choices of a [Facet] that have wines.
///
/// @param total the number of such choices, including those that were left out of `content`
record Choices(List<Choice> content, int total) {

    /// The filter accepts both names. A vintage and a size have the same number in both.
    ///
    /// @param wines how many wines the search finds with this choice
    record Choice(String en, String ko, int wines) {}
}
