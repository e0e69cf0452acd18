package com.winemall.product.catalogue;

import com.winemall.starter.clients.api.SkuApi;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.RestController;

/// Tells order-service the merchant's own numbers of wines, for its reports and workbooks.
@RestController
class SkuLookupController implements SkuApi {

    private final JdbcClient jdbc;

    SkuLookupController(JdbcClient jdbc) {
        this.jdbc = jdbc;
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
        return jdbc.sql(
                        "select id, sku from product where id = any(:ids::uuid[]) and sku is not null")
                .param("ids", body.ids().stream().map(UUID::toString).toArray(String[]::new))
                .query((row, _) ->
                        new WineSku(row.getObject("id", UUID.class), row.getString("sku")))
                .list();
    }
}
