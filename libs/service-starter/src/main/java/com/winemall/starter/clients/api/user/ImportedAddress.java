package com.winemall.starter.clients.api.user;

import org.jspecify.annotations.Nullable;

/// A delivery address from the merchant's customer file. It is the default until the customer
/// enters an address in an order.
///
/// @param line1 the street and house number
/// @param line2 the company and further address details
/// @param postalCode the postal code; empty if the file has none
/// @param town the town
/// @param country the two-letter country code (ISO 3166-1)
/// @param phone the phone number; empty if the file has none
public record ImportedAddress(
        String line1,
        @Nullable String line2,
        String postalCode,
        @Nullable String town,
        String country,
        String phone) {

    @Override
    public String toString() {
        return "(address)";
    }
}
