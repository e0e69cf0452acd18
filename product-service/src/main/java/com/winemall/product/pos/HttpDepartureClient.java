package com.winemall.product.pos;

import com.winemall.starter.clients.LookupFailure;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.order.DepartureLookupApi;
import com.winemall.starter.clients.api.order.DepartureLookupApi.Departure;
import com.winemall.starter.clients.api.order.DepartureLookupApi.DepartureLookup;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

@Component
class HttpDepartureClient implements DepartureClient {

    private final ServiceClientFactory clients;

    HttpDepartureClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Override
    public List<Departure> until(Instant time, Set<UUID> wines) {
        try {
            return clients.withServiceKey(DepartureLookupApi.class, ShopService.ORDERS)
                    .departures(new DepartureLookup(wines, time));
        } catch (RestClientException e) {
            throw LookupFailure.unavailable(
                    e,
                    "Shipments and pick-ups could not be fetched from order-service; retry the count in a moment");
        }
    }
}
