package com.winemall.starter.clients.api;

import com.winemall.starter.clients.ReadTimeout;
import java.util.List;
import org.springframework.web.service.annotation.GetExchange;

/// Internal API that lists what a change of the shop's currency would reinterpret.
@ReadTimeout(seconds = 2)
public interface AmountLookupApi {

    /// Returns each amount of money that can still affect an order.
    @GetExchange("/lookups/amounts")
    List<StoredAmount> amounts();
}
