package com.winemall.order.orders.core.fulfilment;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.PickupOffer;
import com.winemall.settings.PickupOffer.PickupStore;
import java.util.List;

/// A shop in which orders are collected.
///
/// @param licence number of the licence to sell alcohol there
/// @param closed whether it takes no new orders
/// @param removed whether it is only kept for the earlier orders that name it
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

    static List<Store> allOf(PickupOffer offer) {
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
