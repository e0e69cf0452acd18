package com.winemall.product;

import com.winemall.product.pos.DepartureClient;
import com.winemall.starter.clients.api.order.DepartureLookupApi.Departure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;

/// Stands in for order-service, which does not run in these tests.
@Component
@Primary
final class InMemoryDepartureClient implements DepartureClient {

    private final Map<UUID, Departure> byId = new ConcurrentHashMap<>();

    void record(Departure departure) {
        byId.put(departure.id(), departure);
    }

    @Override
    public List<Departure> until(Instant time, Set<UUID> wines) {
        return byId.values().stream().filter(it -> wines.contains(it.productId())).toList();
    }
}
