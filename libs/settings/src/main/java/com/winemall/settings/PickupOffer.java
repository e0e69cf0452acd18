package com.winemall.settings;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// Whether orders can be collected, and in which stores.
///
/// @param collectWithin how long an order waits in a store before it is cancelled
/// @param stores the first one is used where no other is chosen
/// @param removedStores as they were at their removal, because earlier orders still name them
public record PickupOffer(
        @Setting(initial = "false", required = true, property = "winemall.fulfilment.pickup")
                boolean offered,
        @Setting(
                        initial = "14d",
                        min = "1d",
                        max = "90d",
                        required = true,
                        property = "winemall.fulfilment.collect-within")
                Duration collectWithin,
        List<PickupStore> stores,
        List<PickupStore> removedStores)
        implements Section {

    /// Returns the present stores, followed by the removed ones.
    public List<PickupStore> allStores() {
        return Stream.concat(stores.stream(), removedStores.stream()).toList();
    }

    /// Returns the present and the removed stores whose ids are not in a new list.
    public List<PickupStore> storesMissingFrom(List<PickupStore> next) {
        return allStores().stream()
                .filter(store -> next.stream().noneMatch(it -> it.id().equals(store.id())))
                .toList();
    }

    /// Returns the stores that had another address before.
    ///
    /// @param offered the languages to compare. The console overwrites the others with copies.
    public List<PickupStore> storesMovedSince(PickupOffer before, List<Language> offered) {
        return stores.stream()
                .filter(store ->
                        before.stores.stream().anyMatch(it -> store.hasMovedFrom(it, offered)))
                .toList();
    }

    /// @param licence the number of the licence to sell alcohol there
    /// @param closed whether the store takes no new orders. Its earlier orders are still handed
    ///   over.
    public record PickupStore(
            UUID id,
            LocalizedText name,
            LocalizedText address,
            LocalizedText hours,
            String licence,
            boolean closed) {

        /// A translation of the address into a further language is no move.
        private boolean hasMovedFrom(PickupStore before, List<Language> offered) {
            return id.equals(before.id)
                    && offered.stream()
                            .filter(it ->
                                    (address.find(it) == null) == (before.address.find(it) == null))
                            .anyMatch(it -> !address.in(it).equals(before.address.in(it)));
        }
    }
}
