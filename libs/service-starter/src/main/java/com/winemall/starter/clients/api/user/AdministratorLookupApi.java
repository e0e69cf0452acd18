package com.winemall.starter.clients.api.user;

import com.winemall.contracts.CustomerId;
import java.util.List;
import org.springframework.web.service.annotation.GetExchange;

/// Internal user-service API that lists the shop's administrators.
public interface AdministratorLookupApi {

    @GetExchange("/lookups/administrators")
    List<CustomerId> administrators();
}
