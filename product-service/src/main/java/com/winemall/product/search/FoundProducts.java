package com.winemall.product.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.product.wine.Product;
import com.winemall.starter.web.PageOf;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One page of product search results.
///
/// @param content the products on this page
/// @param page the pagination details
/// @param match how the query matched: exactly, with typos (`NEAR`) or on only some words
///   (`PARTIAL`); absent without search words
@JsonInclude(JsonInclude.Include.NON_NULL)
record FoundProducts(List<Product> content, PageOf.Page page, Matches.@Nullable Kind match) {

    FoundProducts(PageOf<Product> products, Matches.@Nullable Kind match) {
        this(products.content(), products.page(), match);
    }
}
