package com.winemall.order.orders.core.fulfilment;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.sections.PickupOffer;
import com.winemall.settings.sections.PickupOffer.PickupStore;
import java.util.List;

/// A pick-up location.
///
/// @param id the store ID
/// @param name the store name
/// @param address the store address
/// @param hours the opening hours
/// @param licence the store's alcohol licence number
/// @param closed whether the store is closed to new orders
/// @param removed whether the store was removed, and is retained only for existing orders
public record Store(
        StoreId id,
        LocalizedText name,
        LocalizedText address,
        LocalizedText hours,
        String licence,
        boolean closed,
        boolean removed) {

    /// A store that takes orders.
    public Store(
            StoreId id,
            LocalizedText name,
            LocalizedText address,
            LocalizedText hours,
            String licence) {
        this(id, name, address, hours, licence, false, false);
    }

    public static List<Store> allOf(PickupOffer offer) {
        return offer.allStores().stream()
                .map(store -> of(store, offer.removedStores().contains(store)))
                .toList();
    }

    private static Store of(PickupStore store, boolean removed) {
        return new Store(
                new StoreId(store.id()),
                store.name(),
                store.address(),
                store.hours(),
                store.licence(),
                store.closed() || removed,
                removed);
    }
}
