package com.winemall.order.fulfilment.address;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderRepository;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Reads a customer's earlier addresses from the orders. The shop keeps no separate address book,
/// which it would also have to export and delete.
@Component
class AddressHistoryService {

    private static final int MAX = 10;

    private final OrderRepository orders;
    private final HiddenAddressRepository hiddenAddresses;

    AddressHistoryService(OrderRepository orders, HiddenAddressRepository hiddenAddresses) {
        this.orders = orders;
        this.hiddenAddresses = hiddenAddresses;
    }

    /// Returns each address once, beginning with the one that was used last.
    List<RecentAddress> of(CustomerId customer) {
        var hidden =
                hiddenAddresses.findByCustomerId(customer.value()).stream()
                        .map(HiddenAddress::orderId)
                        .collect(Collectors.toSet());
        Map<Fulfilment.Address, RecentAddress> newest = new LinkedHashMap<>();
        for (var delivery : orders.deliveriesOf(customer)) {
            if (!hidden.contains(delivery.orderId())) {
                newest.putIfAbsent(
                        delivery.address(),
                        new RecentAddress(delivery.orderId(), delivery.address(), delivery.note()));
            }
        }
        return newest.values().stream().limit(MAX).toList();
    }

    /// Stops offering the address of this order. The orders themselves keep it.
    ///
    /// @return false if the customer has no such order with an address
    @Transactional
    boolean hide(CustomerId customer, OrderId order) {
        var deliveries = orders.deliveriesOf(customer);
        var delivery =
                deliveries.stream().filter(it -> it.orderId().equals(order)).findAny().orElse(null);
        if (delivery == null) {
            return false;
        }
        // The foreign key locks each order, and all transactions lock orders in the order of their
        // ids.
        deliveries.reversed().stream()
                .filter(it -> it.address().equals(delivery.address()))
                .forEach(it -> hiddenAddresses.add(it.orderId().value(), customer.value()));
        return true;
    }

    /// A delivery address from a previous order.
    ///
    /// @param id the ID of the most recent order with this address
    /// @param address the delivery address
    /// @param note the delivery instructions on that order
    record RecentAddress(OrderId id, Fulfilment.Address address, @Nullable String note) {}
}
