package com.winemall.product.search;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.LocalizedText;
import com.winemall.product.vocabulary.Named;
import java.util.List;

/// The choices of a [Facet] that have wines.
///
/// @param total the number of such choices, including those that were left out of `content`
record Choices(List<Choice> content, int total) {

    /// The filter accepts each of the names. A vintage and a size have the same number in all
    /// languages.
    ///
    /// @param wines how many wines the search finds with this choice
    record Choice(@JsonIgnore LocalizedText name, int wines) implements Named {}
}
