package com.winemall.contracts.pricing;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// The delivery price of one parcel.
///
/// @param upTo the maximum number of bottles in the parcel; absent if unlimited
/// @param cost the price, in minor units of the shop's currency
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DeliveryPrice(@Nullable Integer upTo, long cost) {}
