package com.winemall.product.stock.http;

import com.winemall.contracts.OrderId;
import com.winemall.product.stock.AbandonedOrderClient;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.order.AbandonedOrderLookupApi;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

@Component
class HttpAbandonedOrderClient implements AbandonedOrderClient {

    private static final Logger log = LoggerFactory.getLogger(HttpAbandonedOrderClient.class);

    private final ServiceClientFactory clients;

    HttpAbandonedOrderClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Override
    public Set<OrderId> abandonedAmong(Set<OrderId> orders) {
        try {
            return clients.withServiceKey(AbandonedOrderLookupApi.class, ShopService.ORDERS)
                    .abandonedAmong(orders);
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("reason", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("old holds not checked: no response from order-service");
            return Set.of();
        }
    }
}
