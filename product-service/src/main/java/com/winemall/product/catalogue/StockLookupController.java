package com.winemall.product.catalogue;

import com.winemall.starter.clients.api.product.StockLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.springframework.web.bind.annotation.RestController;

/// Provides stock levels to order-service, for the wines of an order, and to notification-service,
/// for all wines. The paths have no route from outside.
@RestController
class StockLookupController implements StockLookupApi {

    private final ProductQueryRepository queries;

    StockLookupController(ProductQueryRepository queries) {
        this.queries = queries;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public Map<UUID, UnclaimedUnits> unclaimed(Set<UUID> ids) {
        return queries.unclaimedById(ids);
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<WineStock> levels() {
        return queries.levels();
    }
}
