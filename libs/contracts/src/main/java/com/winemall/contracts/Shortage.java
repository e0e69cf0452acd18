package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// An order line that could not be reserved.
///
/// @param title absent if the product does not exist
/// @param available units that were for sale at that moment
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Shortage(
        ProductId productId, @Nullable LocalizedText title, int requested, int available) {}
