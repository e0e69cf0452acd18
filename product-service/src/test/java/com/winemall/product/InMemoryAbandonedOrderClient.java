package com.winemall.product;

import com.winemall.contracts.OrderId;
import com.winemall.product.stock.AbandonedOrderClient;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;

/// A stub of order-service, which does not run in these tests.
@Component
@Primary
final class InMemoryAbandonedOrderClient implements AbandonedOrderClient {

    private final Set<OrderId> abandoned = ConcurrentHashMap.newKeySet();

    void abandon(OrderId order) {
        abandoned.add(order);
    }

    @Override
    public Set<OrderId> abandonedAmong(Set<OrderId> orders) {
        return orders.stream().filter(abandoned::contains).collect(Collectors.toSet());
    }
}
