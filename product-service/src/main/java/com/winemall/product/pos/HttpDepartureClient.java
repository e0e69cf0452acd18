package com.winemall.product.pos;

import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.DepartureLookupApi;
import com.winemall.starter.clients.api.DepartureLookupApi.Departure;
import com.winemall.starter.clients.api.DepartureLookupApi.DepartureLookup;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

@Component
class HttpDepartureClient implements DepartureClient {

    private static final Logger log = LoggerFactory.getLogger(HttpDepartureClient.class);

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
            log.atWarn()
                    .addKeyValue("reason", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("departure lookup for a stock count failed");
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "Shipments and pick-ups could not be fetched from order-service; retry the count in a moment");
        }
    }
}
