package com.winemall.product.catalogue;

import com.winemall.starter.clients.api.product.SkuApi;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.web.bind.annotation.RestController;

/// Provides SKUs to order-service, for its reports, workbooks and order lines.
@RestController
class SkuLookupController implements SkuApi {

    private final ProductRowRepository products;

    SkuLookupController(ProductRowRepository products) {
        this.products = products;
    }

    @Operation(
            summary = "Look up SKUs",
            description =
                    """
                    Returns the SKUs of up to 1,000 products, omitting products without one.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @Override
    public List<WineSku> skus(SkuLookup body) {
        return products.skus(body.ids());
    }
}
