package com.winemall.starter.settings;

import com.winemall.starter.clients.api.AmountLookupApi;
import com.winemall.starter.clients.api.StoredAmount;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.RestController;

/// Lists this service's amounts for order-service. The path has no route from outside.
@RestController
class AmountLookupController implements AmountLookupApi {

    private final ObjectProvider<AmountSource> sources;

    AmountLookupController(ObjectProvider<AmountSource> sources) {
        this.sources = sources;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<StoredAmount> amounts() {
        return sources.stream().flatMap(source -> source.amounts().stream()).toList();
    }
}
