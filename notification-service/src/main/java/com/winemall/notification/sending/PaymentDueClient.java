package com.winemall.notification.sending;

import com.winemall.contracts.OrderId;
import com.winemall.starter.clients.api.order.PaymentDueLookupApi.PaymentDue;

/// Asks order-service whether an order is still to be paid.
public interface PaymentDueClient {

    /// @throws org.springframework.web.client.RestClientException if order-service does not respond
    PaymentDue of(OrderId order);
}
