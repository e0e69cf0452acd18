package com.winemall.audit.order;

import com.winemall.starter.clients.ReadTimeout;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;

/// Internal product-service API for order repairs.
@ReadTimeout(seconds = 45)
public interface StockRepairApi {

    @GetExchange("/repairs/holds/{id}")
    OrderTrace trace(@PathVariable UUID id);

    /// Lists the latest orders that received units of a wine, newest first.
    ///
    /// @param saleId the sale from which they got them; absent for the catalogue
    @GetExchange("/repairs/products/{id}/buyers")
    List<UUID> buyers(@PathVariable UUID id, @RequestParam(required = false) @Nullable UUID saleId);

    /// @param preview whether this is a dry run
    @PostExchange("/repairs/stock")
    RestoreStock.Outcome restore(@RequestBody RestoreStock command, @RequestParam boolean preview);
}
