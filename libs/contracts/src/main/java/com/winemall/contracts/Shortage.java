package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// An order line that could not be reserved.
///
/// @param productId the product ID
/// @param title the product title; absent if the product does not exist
/// @param requested the number of units ordered
/// @param available the number of units available at the time
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Shortage(
        ProductId productId, @Nullable LocalizedText title, int requested, int available) {}
