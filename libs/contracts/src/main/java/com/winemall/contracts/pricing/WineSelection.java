package com.winemall.contracts.pricing;

import com.winemall.contracts.ProductId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The wines to which an automatic discount or a discount code applies. If both lists are empty, it
/// applies to all.
///
/// @param types the wine types, such as `RED`
/// @param productIds individual wines, in addition to those of the types
public record WineSelection(List<String> types, List<ProductId> productIds) {

    public static final WineSelection ALL = new WineSelection(List.of(), List.of());

    public WineSelection {
        types = List.copyOf(types);
        productIds = List.copyOf(productIds);
    }

    /// @param type the wine's type; null if it is unknown
    public boolean includes(ProductId wine, @Nullable String type) {
        return equals(ALL) || productIds.contains(wine) || (type != null && types.contains(type));
    }
}
