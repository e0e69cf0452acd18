package com.winemall.starter.clients.api.order;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.clients.ReadTimeout;
import java.util.Set;
import java.util.UUID;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal order-service API that tells other services whose data they may delete.
@ReadTimeout(seconds = 4)
public interface CustomerOrderLookupApi {

    /// Returns those of the customers who own an order, in any status, or can take a paid one back.
    @PostExchange("/lookups/customers-with-orders")
    Set<UUID> withOrders(@RequestBody Set<UUID> ids);

    /// Returns those of the customers whose accounts are deleted.
    @PostExchange("/lookups/deleted-customers")
    Set<CustomerId> deleted(@RequestBody Set<CustomerId> ids);
}
