package com.winemall.contracts.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// One parcel of a shipment.
///
/// @param trackingNumber the carrier's tracking number
/// @param trackingUrl the URL of the tracking page; absent if the carrier is unknown
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Parcel(String trackingNumber, @Nullable String trackingUrl) {}
