package com.winemall.order.settings;

import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.AmountLookupApi;
import com.winemall.starter.clients.api.StoredAmount;
import com.winemall.starter.settings.AmountSource;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/// Reads the amounts of the other services. Without all of them, the currency cannot change.
@Component
class HttpAmountClient implements AmountSource {

    private static final Logger log = LoggerFactory.getLogger(HttpAmountClient.class);

    private final ServiceClientFactory clients;

    HttpAmountClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Override
    public List<StoredAmount> amounts() {
        return Stream.of(ShopService.PRODUCTS, ShopService.COUPONS)
                .flatMap(service -> amountsOf(service).stream())
                .toList();
    }

    private List<StoredAmount> amountsOf(ShopService service) {
        try {
            return clients.withServiceKey(AmountLookupApi.class, service).amounts();
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("reason", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("amount lookup failed");
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    service.id() + " did not return its amounts; try again in a moment");
        }
    }
}
