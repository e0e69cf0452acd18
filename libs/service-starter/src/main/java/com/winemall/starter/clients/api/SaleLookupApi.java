package com.winemall.starter.clients.api;

import com.winemall.starter.clients.ReadTimeout;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// order-service tells what reminders, announcements and webhooks say about a sale.
@ReadTimeout(seconds = 2)
public interface SaleLookupApi {

    /// Returns the releases and ballots that are planned or open.
    @GetExchange("/lookups/releases")
    List<SaleLookup> currentReleases();

    /// Answers 404 if there is no such sale.
    @GetExchange("/lookups/sales/{id}")
    SaleLookup one(@PathVariable UUID id);

    /// Returns all sales except those that have been over for a month.
    @GetExchange("/lookups/sales")
    List<SaleProgress> recent();

    /// @param release false for an allocation
    /// @param productId of the first item, like `quantity`
    record SaleProgress(
            UUID saleId,
            boolean release,
            UUID productId,
            Stage stage,
            int quantity,
            Instant opensAt,
            Instant endsAt,
            List<ItemProgress> items) {}

    record ItemProgress(UUID productId, int quantity, Stage stage) {}

    enum Stage {
        SCHEDULED,
        OPEN,
        SOLD_OUT,
        ENDED,
        /// The sale was cancelled or deleted.
        CANCELED
    }
}
