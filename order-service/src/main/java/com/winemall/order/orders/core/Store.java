package com.winemall.order.orders.core;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.PickupOffer.PickupStore;

/// A shop in which orders are collected.
///
/// @param licence number of the licence to sell alcohol there
/// @param closed whether it takes no new orders
public record Store(
        StoreId id,
        LocalizedText name,
        LocalizedText address,
        LocalizedText hours,
        String licence,
        boolean closed) {

    /// A store that takes orders.
    public Store(
            StoreId id,
            LocalizedText name,
            LocalizedText address,
            LocalizedText hours,
            String licence) {
        this(id, name, address, hours, licence, false);
    }

    static Store of(PickupStore store) {
        return new Store(
                new StoreId(store.id()),
                store.name(),
                store.address(),
                store.hours(),
                store.licence(),
                store.closed());
    }
}
