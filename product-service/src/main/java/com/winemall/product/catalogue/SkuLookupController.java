package com.winemall.product.catalogue;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Tells order-service the merchant's own numbers of wines, for its reports and workbooks.
@RestController
class SkuLookupController {

    private static final int IDS_MAX = 1_000;

    private final JdbcClient jdbc;

    SkuLookupController(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Unknown wines, and wines without a number, are left out.
    @Operation(summary = "Look up the merchant's own numbers of wines")
    @PostMapping("/api/products/sku-lookups")
    List<WineSku> skus(@Valid @RequestBody SkuLookup body) {
        return jdbc.sql(
                        "select id, sku from product where id = any(:ids::uuid[]) and sku is not null")
                .param("ids", body.ids().stream().map(UUID::toString).toArray(String[]::new))
                .query((row, _) ->
                        new WineSku(row.getObject("id", UUID.class), row.getString("sku")))
                .list();
    }

    record SkuLookup(@NotNull @Size(max = IDS_MAX) List<@NotNull UUID> ids) {}

    record WineSku(UUID id, String sku) {}
}
