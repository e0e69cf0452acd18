package com.winemall.product.search;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.LocalizedText;
import com.winemall.product.vocabulary.Named;
import java.util.List;

/// The values of a search facet that have matching products.
///
/// @param content the facet values
/// @param total the total number of values, including those omitted from `content`
record Choices(List<Choice> content, int total) {

    /// A facet value. The filter accepts its name in any language; vintages and sizes are the same
    /// in all languages.
    ///
    /// @param name the name in each language
    /// @param wines the number of matching products
    record Choice(@JsonIgnore LocalizedText name, int wines) implements Named {}
}
