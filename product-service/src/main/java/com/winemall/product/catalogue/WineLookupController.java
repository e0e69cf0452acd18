package com.winemall.product.catalogue;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.starter.clients.api.product.WineLookup;
import com.winemall.starter.clients.api.product.WineLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.util.UUID;
import org.springframework.web.bind.annotation.RestController;

/// Provides notification-service with the wine details for reminders and announcements (ADR 11).
/// The path has no route from outside, and it also responds in a shop that shows its wines only to
/// adults.
@RestController
class WineLookupController implements WineLookupApi {

    private final ProductQueryRepository queries;

    WineLookupController(ProductQueryRepository queries) {
        this.queries = queries;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public WineLookup one(UUID id) {
        var product =
                queries.find(new ProductId(id)).orElseThrow(() -> ProductProblem.notFound(id));
        return new WineLookup(
                product.id(),
                product.titles(),
                product.wine().price(),
                product.wine().packSize(),
                product.wine().bottleMl(),
                product.forSale(),
                product.available());
    }
}
