package com.winemall.product.catalogue;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.starter.clients.api.BottleSizeLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.RestController;

/// Tells order-service the sizes of bottles. The path has no route from outside.
@RestController
class BottleSizeLookupController implements BottleSizeLookupApi {

    private final JdbcClient jdbc;

    BottleSizeLookupController(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<BottleSize> sizes(BottleSizeLookup body) {
        return jdbc.sql("select id, bottle_ml from product where id = any(:ids::uuid[])")
                .param("ids", texts(body.ids(), id -> id))
                .query((row, _) ->
                        new BottleSize(row.getObject("id", UUID.class), row.getInt("bottle_ml")))
                .list();
    }
}
