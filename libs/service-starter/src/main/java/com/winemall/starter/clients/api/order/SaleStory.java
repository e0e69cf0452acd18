package com.winemall.starter.clients.api.order;

import com.winemall.contracts.LocalizedText;
import org.jspecify.annotations.Nullable;

/// The merchant's description of a sale.
///
/// @param text the description as plain text, with line breaks preserved
/// @param picture the file name of an uploaded image, served under `/api/shop/pictures/`
public record SaleStory(@Nullable LocalizedText text, @Nullable String picture) {

    public static final SaleStory NONE = new SaleStory(null, null);
}
