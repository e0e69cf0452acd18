package com.winemall.product.catalogue;

import com.winemall.contracts.ProductId;
import com.winemall.starter.clients.api.StockLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.RestController;

/// Provides stock levels to order-service, for replacements, and to notification-service, for all
/// wines. The paths have no route from outside.
@RestController
class StockLookupController implements StockLookupApi {

    private final ProductQueryRepository queries;
    private final Clock clock;

    StockLookupController(ProductQueryRepository queries, Clock clock) {
        this.queries = queries;
        this.clock = clock;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public UnclaimedUnits unclaimed(UUID id) {
        return queries.unclaimed(new ProductId(id), clock.instant());
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<WineStock> levels() {
        return queries.levels(clock.instant());
    }
}
