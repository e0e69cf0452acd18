package com.winemall.order.orders.core.order;

import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.delivery.Tariff;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// @param pickup whether orders can be collected in the stores
/// @param delivery whether orders can be sent to an address
/// @param collectWithin how long an order waits in a store before it is cancelled
/// @param stores the pick-up stores; the first is the default
/// @param phoneRequired whether a new delivery address must have a phone number
public record FulfilmentSettings(
        boolean pickup,
        boolean delivery,
        Duration collectWithin,
        List<Store> stores,
        Tariff tariff,
        boolean phoneRequired) {

    public FulfilmentSettings {
        stores = List.copyOf(stores);
    }

    /// Creates settings under which a phone number is optional.
    public FulfilmentSettings(
            boolean pickup,
            boolean delivery,
            Duration collectWithin,
            List<Store> stores,
            Tariff tariff) {
        this(pickup, delivery, collectWithin, stores, tariff, false);
    }

    public static FulfilmentSettings of(ShopSettings shop) {
        var pickup = shop.pickup();
        var delivery = shop.delivery();
        return new FulfilmentSettings(
                pickup.offered(),
                delivery.offered(),
                pickup.collectWithin(),
                Store.allOf(pickup),
                delivery.tariff(),
                delivery.phoneRequired());
    }

    /// Returns today's rate for the address, or empty if there is no address or it has no zone.
    public Optional<DeliveryRate> rateTo(@Nullable Fulfilment requested) {
        var address = requested == null ? null : requested.address();
        return address == null
                ? Optional.empty()
                : tariff.rateAt(address.country(), address.postalCode());
    }

    /// Returns the rate that the order has if its customer makes this choice.
    public DeliveryRate rateFor(Order order, Fulfilment requested) {
        var agreed = order.conditions();
        return rateTo(requested).map(agreed::rateInZoneOf).orElse(agreed.delivery());
    }

    /// Returns whether an order with this choice pays for delivery.
    ///
    /// @param requested the customer's choice, or null. An order without one counts as a delivery
    ///   if the shop offers no pick-up. Otherwise staff decide later, and delivery is not charged.
    public boolean chargesDelivery(@Nullable Fulfilment requested) {
        return requested == null ? !pickup : requested.type() == Fulfilment.Type.DELIVERY;
    }

    /// Returns whether the order still needs an address: the customer has given none, and the shop
    /// offers no pick-up.
    public boolean lacksAddress(Order order) {
        return order.fulfilment() == null && !pickup;
    }

    /// Returns false for a delivery to a place without a zone.
    public boolean reaches(Fulfilment requested) {
        return requested.address() == null || rateTo(requested).isPresent();
    }

    public boolean offers(Fulfilment.Type type) {
        return switch (type) {
            case PICKUP -> pickup;
            case DELIVERY -> delivery;
        };
    }

    /// The customer's choice holds even if the shop has stopped offering it since.
    public boolean canReachCustomerBy(Order order, Fulfilment.Type type) {
        var fulfilment = order.fulfilment();
        return fulfilment == null ? offers(type) : fulfilment.type() == type;
    }

    /// @param id the store ID; null for the first open store
    /// @return empty if there is no such store, or it was removed
    public Optional<Store> store(@Nullable StoreId id) {
        return storeEvenIfRemoved(id).filter(store -> !store.removed());
    }

    public Optional<Store> storeEvenIfRemoved(@Nullable StoreId id) {
        return stores.stream()
                .filter(store -> id == null ? !store.closed() : store.id().equals(id))
                .findFirst();
    }

    /// Returns the stores that take orders, which is none if the shop offers no pick-up.
    public List<Store> openStores() {
        return stores.stream().filter(store -> pickup && !store.closed()).toList();
    }
}
