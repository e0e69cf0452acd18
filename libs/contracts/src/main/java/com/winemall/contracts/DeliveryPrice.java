package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// The price of one parcel.
///
/// @param upTo the most bottles that it holds; absent for any number
/// @param cost in minor units
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DeliveryPrice(@Nullable Integer upTo, long cost) {}
