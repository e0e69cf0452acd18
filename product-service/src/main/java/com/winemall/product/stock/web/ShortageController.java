package com.winemall.product.stock.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// Shows staff the paid orders whose bottles were sold at the counter.
@RestController
class ShortageController {

    private final StockQueries queries;

    ShortageController(StockQueries queries) {
        this.queries = queries;
    }

    @Operation(
            summary = "List the wines of which paid orders are short",
            description =
                    """
                    These are the wines of which the point of sale has sold paid bottles, each with
                    its newest 1,000 paid orders that are still in the shop. An order that lacks
                    bottles has the `hold` `SHORT`, so packing, shipping and handing over get
                    `ORDER_ON_HOLD`. The shortage falls when bottles come in, or when any of these
                    orders gives some up.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @GetMapping("/api/products/shortages")
    List<StockQueries.StockShortage> shortages() {
        return queries.shortages();
    }
}
