package com.winemall.starter.clients.api.product;

import com.winemall.starter.clients.ReadTimeout;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal product-service API that returns the SKUs of wines.
@ReadTimeout(seconds = 4)
public interface SkuApi {

    int IDS_MAX = 1_000;

    /// Unknown wines, and wines without a SKU, are omitted.
    @PostExchange("/api/products/sku-lookups")
    List<WineSku> skus(@Valid @RequestBody SkuLookup body);

    /// A bulk SKU lookup.
    ///
    /// @param ids the product IDs
    record SkuLookup(@NotNull @Size(max = IDS_MAX) List<@NotNull UUID> ids) {}

    /// A product's SKU.
    ///
    /// @param id the product ID
    /// @param sku the merchant's stock keeping unit (SKU)
    record WineSku(UUID id, String sku) {}
}
