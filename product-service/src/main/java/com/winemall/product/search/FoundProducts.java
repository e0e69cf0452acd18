package com.winemall.product.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.product.catalogue.Product;
import com.winemall.starter.web.PageOf;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A page of a search.
///
/// @param match how the words matched; absent if the search had no words
@JsonInclude(JsonInclude.Include.NON_NULL)
record FoundProducts(List<Product> content, PageOf.Page page, Matches.@Nullable Kind match) {

    FoundProducts(PageOf<Product> products, Matches.@Nullable Kind match) {
        this(products.content(), products.page(), match);
    }
}
