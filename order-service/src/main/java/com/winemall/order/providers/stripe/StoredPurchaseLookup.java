package com.winemall.order.providers.stripe;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.storage.OrderRepository;
import org.springframework.stereotype.Component;

@Component
class StoredPurchaseLookup implements Purchase.Lookup {

    private final OrderRepository orders;

    StoredPurchaseLookup(OrderRepository orders) {
        this.orders = orders;
    }

    @Override
    public Purchase of(OrderId order) {
        return Purchase.of(orders.find(order).orElseThrow());
    }
}
