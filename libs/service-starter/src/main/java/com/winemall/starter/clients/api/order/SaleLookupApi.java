package com.winemall.starter.clients.api.order;

import com.winemall.starter.clients.ReadTimeout;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// Internal order-service API that returns sale details for reminders, announcements, webhooks and
/// account erasure.
@ReadTimeout(seconds = 2)
public interface SaleLookupApi {

    /// Returns the releases and ballots that are planned or open.
    @GetExchange("/lookups/releases")
    List<SaleLookup> currentReleases();

    /// Responds with 404 if there is no such sale.
    @GetExchange("/lookups/sales/{id}")
    SaleLookup one(@PathVariable UUID id);

    /// Returns all sales except those that have been over for a month.
    @GetExchange("/lookups/sales")
    List<SaleProgress> recent();

    /// Returns the IDs of the sales that have not closed and in which the customer has an entry, a
    /// waitlist position, or an order that is neither handed over nor ended.
    @GetExchange("/lookups/customers/{id}/running-sales")
    List<UUID> runningSalesOf(@PathVariable UUID id);

    /// The current state of a release or allocation.
    ///
    /// @param saleId the sale ID
    /// @param release true for a release, false for an allocation
    /// @param productId the product ID of the first item
    /// @param stage the sale's stage
    /// @param quantity the number of units of the first item
    /// @param opensAt when the sale opens
    /// @param endsAt when the sale ends
    /// @param items the state of each item
    record SaleProgress(
            UUID saleId,
            boolean release,
            UUID productId,
            Stage stage,
            int quantity,
            Instant opensAt,
            Instant endsAt,
            List<ItemProgress> items) {}

    /// The current state of one item in a sale.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units offered
    /// @param stage the item's stage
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
