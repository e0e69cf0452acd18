package com.winemall.notification.sending;

import com.winemall.contracts.OrderId;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.order.PaymentDueLookupApi;
import com.winemall.starter.clients.api.order.PaymentDueLookupApi.PaymentDue;
import org.springframework.stereotype.Component;

@Component
class HttpPaymentDueClient implements PaymentDueClient {

    private final ServiceClientFactory clients;

    HttpPaymentDueClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Override
    public PaymentDue of(OrderId order) {
        return clients.withServiceKey(PaymentDueLookupApi.class, ShopService.ORDERS)
                .paymentDue(order.value());
    }
}
