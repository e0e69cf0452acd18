package com.winemall.order.fulfilment.address;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A country's directory of addresses and their postal codes.
public interface AddressSearch {

    /// Two letters (ISO 3166-1).
    String country();

    SearchResult find(String query);

    sealed interface SearchResult {

        /// @param addresses the best matches; empty if there are none
        /// @param total the total number of matches
        record Found(List<FoundAddress> addresses, int total) implements SearchResult {}

        /// The directory rejects the query, for example because it names a whole province or has
        /// only digits.
        record TooVague() implements SearchResult {}

        record Unavailable() implements SearchResult {}
    }

    /// An address search result.
    ///
    /// @param postalCode the postal code
    /// @param line1 the street address in the format that local carriers use
    /// @param latin the address in Latin script
    /// @param landLot the land-lot form of the address
    record FoundAddress(
            String postalCode, String line1, @Nullable String latin, @Nullable String landLot) {}
}
