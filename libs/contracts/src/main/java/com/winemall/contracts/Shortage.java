package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// An order line that could not be reserved.
///
/// @param name absent if the product does not exist
/// @param available units that were for sale at that moment
/// @param nameKo the Korean title; absent from services of the version before
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Shortage(
        ProductId productId,
        @Nullable String name,
        int requested,
        int available,
        @Nullable String nameKo) {

    /// Without a Korean title.
    public Shortage(ProductId productId, @Nullable String name, int requested, int available) {
        this(productId, name, requested, available, null);
    }

    /// Returns null if the product does not exist.
    public @Nullable LocalizedText title() {
        return name == null ? null : LocalizedText.of(name, nameKo);
    }
}
