package com.winemall.product.stock;

import com.winemall.contracts.OrderId;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.order.AbandonedOrderLookupApi;
import java.util.Set;
import org.springframework.stereotype.Component;

@Component
class HttpAbandonedOrderClient implements AbandonedOrderClient {

    private final ServiceClientFactory clients;

    HttpAbandonedOrderClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Override
    public Set<OrderId> abandonedAmong(Set<OrderId> orders) {
        return clients.withServiceKey(AbandonedOrderLookupApi.class, ShopService.ORDERS)
                .abandonedAmong(orders);
    }
}
