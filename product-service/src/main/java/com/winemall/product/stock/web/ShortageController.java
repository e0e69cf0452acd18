package com.winemall.product.stock.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// Shows staff the paid orders whose bottles were sold at the POS.
@RestController
class ShortageController {

    private final StockQueryRepository queries;

    ShortageController(StockQueryRepository queries) {
        this.queries = queries;
    }

    @Operation(
            summary = "List stock shortages",
            description =
                    """
                    Returns products for which the point of sale (POS) sold stock that belonged to
                    paid orders, each with its newest 1,000 paid orders still in the shop. An
                    affected order's `hold` is `SHORT`, so packing, shipping and pick-up return
                    `ORDER_ON_HOLD`. The shortage decreases when stock arrives or one of these
                    orders releases units.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @GetMapping("/api/products/shortages")
    List<StockQueryRepository.StockShortage> list() {
        return queries.shortages();
    }
}
