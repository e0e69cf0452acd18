package com.winemall.starter.clients.api;

import com.winemall.contracts.CustomerId;
import java.util.List;
import org.springframework.web.service.annotation.GetExchange;

/// user-service tells another service who the shop's administrators are.
public interface AdministratorLookupApi {

    @GetExchange("/lookups/administrators")
    List<CustomerId> administrators();
}
