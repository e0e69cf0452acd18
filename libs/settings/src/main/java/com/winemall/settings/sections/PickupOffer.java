package com.winemall.settings.sections;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// The pick-up settings.
///
/// @param offered whether pick-up is offered
/// @param collectWithin how long an order awaits pick-up before it is cancelled, as an ISO 8601
///   duration
/// @param stores the pick-up locations; the first is the default
/// @param removedStores the removed locations, retained because earlier orders refer to them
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

    /// Returns the current stores, followed by the removed ones.
    public List<PickupStore> allStores() {
        return Stream.concat(stores.stream(), removedStores.stream()).toList();
    }

    /// Returns the present and the removed stores whose IDs are not in a new list.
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

    /// A pick-up location.
    ///
    /// @param id the store ID
    /// @param name the store name
    /// @param address the store address
    /// @param hours the opening hours
    /// @param licence the store's alcohol licence number
    /// @param closed whether the store is closed to new orders; existing orders can still be picked
    ///   up
    public record PickupStore(
            UUID id,
            LocalizedText name,
            LocalizedText address,
            LocalizedText hours,
            String licence,
            boolean closed) {

        /// Adding a translation of the address does not count as a move.
        private boolean hasMovedFrom(PickupStore before, List<Language> offered) {
            return id.equals(before.id)
                    && offered.stream()
                            .filter(it ->
                                    (address.find(it) == null) == (before.address.find(it) == null))
                            .anyMatch(it -> !address.in(it).equals(before.address.in(it)));
        }
    }
}
