package com.winemall.product.catalogue;

import com.winemall.starter.clients.api.product.BottleSizeLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.web.bind.annotation.RestController;

/// Provides bottle sizes to order-service. The path has no route from outside.
@RestController
class BottleSizeLookupController implements BottleSizeLookupApi {

    private final ProductRowRepository products;

    BottleSizeLookupController(ProductRowRepository products) {
        this.products = products;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<BottleSize> sizes(BottleSizeLookup body) {
        return products.bottleSizes(body.ids());
    }
}
