package com.winemall.starter.clients.api.order;

import com.winemall.starter.clients.ReadTimeout;
import java.util.Set;
import java.util.UUID;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal order-service API that tells user-service which guests it may delete.
@ReadTimeout(seconds = 4)
public interface CustomerOrderLookupApi {

    /// Returns those of the customers who own an order, in any status.
    @PostExchange("/lookups/customers-with-orders")
    Set<UUID> withOrders(@RequestBody Set<UUID> ids);
}
