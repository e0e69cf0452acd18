package com.winemall.product.catalogue;

import com.winemall.product.wine.NewProduct;
import com.winemall.starter.search.SearchText;
import java.util.Map;

/// The names by which a product is sorted.
///
/// @param sortNames the translated names, by language
public record SortNames(String sortName, Map<String, String> sortNames) {

    public static SortNames of(NewProduct product) {
        var translated = product.translations().of("name");
        translated.replaceAll((_, name) -> SearchText.folded(name));
        return new SortNames(SearchText.folded(product.wine().name()), translated);
    }
}
