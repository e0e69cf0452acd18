package com.winemall.order.orders.core;

import com.winemall.settings.ShopSettings;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// @param pickup whether orders can be collected in the stores
/// @param delivery whether orders can be sent to an address
/// @param collectWithin how long an order waits in a store before it is cancelled
/// @param stores the first one is used where no other is chosen
/// @param deliveryCost of an order that is sent to an address, in minor units
/// @param deliveryFreeFrom the price of the wines, before a coupon, from which delivery is free
/// @param countries that the shop sends to, in two letters (ISO 3166-1); empty for all
public record FulfilmentSettings(
        boolean pickup,
        boolean delivery,
        Duration collectWithin,
        List<Store> stores,
        long deliveryCost,
        @Nullable Long deliveryFreeFrom,
        List<String> countries) {

    private static final List<String> ALL_COUNTRIES = List.of(Locale.getISOCountries());

    public FulfilmentSettings {
        stores = List.copyOf(stores);
        countries = countries.isEmpty() ? ALL_COUNTRIES : List.copyOf(countries);
    }

    /// Of a shop that sends to all countries.
    public FulfilmentSettings(
            boolean pickup,
            boolean delivery,
            Duration collectWithin,
            List<Store> stores,
            long deliveryCost,
            @Nullable Long deliveryFreeFrom) {
        this(pickup, delivery, collectWithin, stores, deliveryCost, deliveryFreeFrom, List.of());
    }

    public static FulfilmentSettings of(ShopSettings shop) {
        var pickup = shop.pickup();
        var delivery = shop.delivery();
        return new FulfilmentSettings(
                pickup.offered(),
                delivery.offered(),
                pickup.collectWithin(),
                pickup.stores().stream().map(Store::of).toList(),
                delivery.cost(),
                delivery.freeFrom(),
                delivery.countries());
    }

    /// Returns these settings with the delivery cost under which the order was placed.
    FulfilmentSettings asAgreedFor(Order order) {
        var agreed = order.conditions();
        return new FulfilmentSettings(
                pickup,
                delivery,
                collectWithin,
                stores,
                agreed.deliveryCost(),
                agreed.deliveryFreeFrom(),
                countries);
    }

    /// Returns the delivery cost that applies unless the order's wines cost enough for free
    /// delivery.
    ///
    /// @param wanted null if the customer has not chosen. If the shop offers no pick-up, such an
    ///   order counts as a delivery. Otherwise staff decide later, and no delivery cost is charged.
    /// @return the cost in minor units; null if there is none
    @Nullable Long deliveryCostOf(@Nullable Fulfilment wanted) {
        boolean isSent = wanted == null ? !pickup : wanted.type() == Fulfilment.Type.DELIVERY;
        return isSent && deliveryCost > 0 ? deliveryCost : null;
    }

    /// @param subtotal of the order's wines, in minor units
    /// @return in minor units
    long deliveryCostOf(Fulfilment wanted, long subtotal) {
        var cost = deliveryCostOf(wanted);
        return cost == null || (deliveryFreeFrom != null && subtotal >= deliveryFreeFrom)
                ? 0
                : cost;
    }

    /// Returns whether the order still needs an address: the customer has given none, and the shop
    /// offers no pick-up.
    public boolean lacksAddress(Order order) {
        return order.fulfilment() == null && !pickup;
    }

    /// Returns false for a delivery to a country that the shop does not send to.
    public boolean reaches(Fulfilment wanted) {
        return wanted.address() == null || countries.contains(wanted.address().country());
    }

    public boolean offers(Fulfilment.Type type) {
        return switch (type) {
            case PICKUP -> pickup;
            case DELIVERY -> delivery;
        };
    }

    /// @param id null for the first store that is not closed
    /// @return empty if there is no such store
    public Optional<Store> store(@Nullable StoreId id) {
        return stores.stream()
                .filter(store -> id == null ? !store.closed() : store.id().equals(id))
                .findFirst();
    }
}
