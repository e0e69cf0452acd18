package com.winemall.starter.clients.api;

import com.winemall.starter.clients.ReadTimeout;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// product-service tells the merchant's own numbers of wines.
@ReadTimeout(seconds = 4)
public interface SkuApi {

    int IDS_MAX = 1_000;

    /// Unknown wines, and wines without a number, are left out.
    @PostExchange("/api/products/sku-lookups")
    List<WineSku> skus(@Valid @RequestBody SkuLookup body);

    record SkuLookup(@NotNull @Size(max = IDS_MAX) List<@NotNull UUID> ids) {}

    record WineSku(UUID id, String sku) {}
}
