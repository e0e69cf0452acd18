package com.winemall.product.replenishment;

import com.winemall.contracts.ProductId;
import com.winemall.product.replenishment.Replenishment.Status;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ReplenishmentController {

    private final ReplenishmentRepository replenishments;

    ReplenishmentController(ReplenishmentRepository replenishments) {
        this.replenishments = replenishments;
    }

    /// @param status the status to filter by
    /// @param productId the product ID to filter by
    @Operation(
            summary = "List replenishments",
            description = "Returns replenishment requests to the supplier, newest first.")
    @RolesAllowed("CELLAR")
    @GetMapping("/api/replenishments")
    PageOf<Replenishment> list(
            @RequestParam @Nullable Status status,
            @RequestParam @Nullable UUID productId,
            @Valid Paging paging) {
        var product = productId == null ? null : new ProductId(productId);
        return replenishments.page(status, product, paging);
    }
}
