package com.winemall.starter.clients.api.order;

import com.winemall.contracts.OrderId;
import com.winemall.starter.clients.ReadTimeout;
import java.util.Set;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal order-service API that finds the stock holds which no saga will end (ADR 4).
@ReadTimeout(seconds = 4)
public interface AbandonedOrderLookupApi {

    /// Returns those of the orders that do not exist, or that ended long enough ago for their sagas
    /// to have released them. Returns none while a data loss is open.
    @PostExchange("/lookups/abandoned-orders")
    Set<OrderId> abandonedAmong(@RequestBody Set<OrderId> orders);
}
