package com.winemall.product.discounts;

import com.winemall.contracts.LocalizedText;
import com.winemall.product.wine.Product;
import com.winemall.product.wine.WineStatus;
import com.winemall.starter.search.SearchText;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A mixed case: several wines that are sold together at one price.
///
/// @param id the mixed case ID
/// @param name the case name
/// @param description the case description
/// @param picture the image name, served at `/api/shop/pictures/{name}`
/// @param price the price of one case, in minor units of the shop's currency; never above
///   `listPrice`
/// @param listPrice the price of its wines as singles, in minor units of the shop's currency
/// @param bottles the number of bottles in one case
/// @param available the number of complete cases that can be ordered now
/// @param archived whether the case was archived, or one of its wines was deleted
/// @param parts the wines in one case
record MixedCaseView(
        UUID id,
        LocalizedText name,
        @Nullable LocalizedText description,
        @Nullable String picture,
        long price,
        long listPrice,
        int bottles,
        int available,
        boolean archived,
        List<MixedCasePart> parts) {

    boolean forSale() {
        return !archived && parts.stream().allMatch(it -> it.product().forSale());
    }

    boolean containsDraft() {
        return parts.stream().anyMatch(it -> it.product().wine().status() == WineStatus.DRAFT);
    }

    /// Whether each word of the query is in the name or in a wine's title, in any language.
    boolean matches(String query) {
        var text =
                SearchText.of(
                        Stream.concat(
                                        Stream.of(name),
                                        parts.stream().map(it -> it.product().titles()))
                                .flatMap(it -> it.byLanguage().values().stream())
                                .toList());
        return SearchText.words(query).stream().allMatch(text::contains);
    }

    /// One wine of a mixed case.
    ///
    /// @param quantity the number of units in one case
    /// @param product the wine
    record MixedCasePart(int quantity, Product product) {}
}
