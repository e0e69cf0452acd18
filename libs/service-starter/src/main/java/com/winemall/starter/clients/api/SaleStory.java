package com.winemall.starter.clients.api;

import com.winemall.contracts.LocalizedText;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// What the merchant tells customers about a sale.
///
/// @param text plain text, in which line breaks are kept
/// @param picture the name of an uploaded picture, which is served below `/api/shop/pictures/`
@Schema(name = "EventStory")
public record SaleStory(@Nullable LocalizedText text, @Nullable String picture) {

    public static final SaleStory NONE = new SaleStory(null, null);
}
