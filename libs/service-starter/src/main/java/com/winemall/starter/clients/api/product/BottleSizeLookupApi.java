package com.winemall.starter.clients.api.product;

import com.winemall.starter.clients.ReadTimeout;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal product-service API that returns bottle sizes for the report of litres shipped.
@ReadTimeout(seconds = 4)
public interface BottleSizeLookupApi {

    int IDS_MAX = 1_000;

    /// Unknown wines are omitted.
    @PostExchange("/lookups/bottle-sizes")
    List<BottleSize> sizes(@Valid @RequestBody BottleSizeLookup body);

    record BottleSizeLookup(@NotNull @Size(max = IDS_MAX) List<@NotNull UUID> ids) {}

    record BottleSize(UUID id, int bottleMl) {}
}
