package com.winemall.order.orders.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param pickup whether orders can be collected in the stores
/// @param delivery whether orders can be sent to an address
/// @param collectWithin how long an order waits in a store before it is cancelled
/// @param stores the first one is used where no other is chosen
/// @param deliveryCost of an order that is sent to an address, in minor units
/// @param deliveryFreeFrom the price of the wines, before a coupon, from which delivery is free
@ConfigurationProperties("winemall.fulfilment")
public record FulfilmentSettings(
        @DefaultValue("false") boolean pickup,
        @DefaultValue("true") boolean delivery,
        @DefaultValue("14d") Duration collectWithin,
        @DefaultValue List<Store> stores,
        @DefaultValue("0") long deliveryCost,
        @Nullable Long deliveryFreeFrom) {

    public FulfilmentSettings {
        if (!pickup && !delivery) {
            throw new IllegalArgumentException(
                    "winemall.fulfilment needs pickup or delivery: orders could not reach their customers");
        }
        if (pickup && stores.isEmpty()) {
            throw new IllegalArgumentException(
                    "winemall.fulfilment.stores has to name a store, or winemall.fulfilment.pickup be false");
        }
        if (deliveryCost < 0) {
            throw new IllegalArgumentException(
                    "winemall.fulfilment.delivery-cost must not be negative");
        }
        stores = List.copyOf(stores);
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

    public boolean offers(Fulfilment.Type type) {
        return switch (type) {
            case PICKUP -> pickup;
            case DELIVERY -> delivery;
        };
    }

    /// @param id null for the first store
    /// @return empty if there is no such store
    public Optional<Store> store(@Nullable StoreId id) {
        return stores.stream().filter(store -> id == null || store.id().equals(id)).findFirst();
    }
}
