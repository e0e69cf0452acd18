package com.winemall.order.sales.web;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.Sales;
import com.winemall.order.sales.core.Sale;
import com.winemall.order.sales.core.Tier;
import com.winemall.order.shop.Holidays;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Tells notification-service what reminders and announcements say about a sale (ADR 67). These
/// paths have no route from outside, and they also answer in a shop that shows its sales only to
/// adults.
@RestController
class SaleLookupController {

    private final Sales sales;
    private final KnownSales known;
    private final Holidays holidays;
    private final Clock clock;

    SaleLookupController(Sales sales, KnownSales known, Holidays holidays, Clock clock) {
        this.sales = sales;
        this.known = known;
        this.holidays = holidays;
        this.clock = clock;
    }

    @GetMapping("/lookups/releases")
    List<SaleLookup> currentReleases() {
        return sales.currentReleases().stream().map(this::lookup).toList();
    }

    @GetMapping("/lookups/sales/{id}")
    SaleLookup one(@PathVariable UUID id) {
        return lookup(known.get(id));
    }

    private SaleLookup lookup(Sale sale) {
        var plan = sale.plan();
        var safeguards = plan.safeguards();
        return new SaleLookup(
                sale.id(),
                sale.isRelease(),
                plan.name(),
                plan.productId(),
                plan.price(),
                openings(sale),
                plan.endsAt(),
                safeguards.lottery(),
                safeguards.confirmedBefore(),
                safeguards.boughtBefore() != null,
                sale.isOver(clock.instant()),
                sale.cancellationMessage());
    }

    /// The first tier opens with the release, which an operator may have opened earlier than
    /// planned.
    private List<Opening> openings(Sale sale) {
        List<Opening> openings = new ArrayList<>();
        for (var tier : sale.plan().tiers()) {
            var at = openings.isEmpty() ? sale.opensAt() : tier.opensAt();
            openings.add(new Opening(tier, at, isBlocked(sale, at)));
        }
        return openings.isEmpty()
                ? List.of(new Opening(null, sale.opensAt(), isBlocked(sale, sale.opensAt())))
                : openings;
    }

    private boolean isBlocked(Sale sale, Instant opening) {
        return sale.missing() > 0 || holidays.includes(opening);
    }

    /// @param price of one unit in minor units; absent for the list price
    /// @param openings the earliest first; the last one is for all customers
    /// @param lottery how long before an opening the lottery takes entries
    /// @param calledOff the merchant's message, if the sale was cancelled
    record SaleLookup(
            SaleId id,
            boolean release,
            String name,
            ProductId productId,
            @Nullable Long price,
            List<Opening> openings,
            Instant endsAt,
            Duration lottery,
            @Nullable Instant confirmedBefore,
            boolean boughtBefore,
            boolean over,
            @Nullable String calledOff) {}

    /// @param tier says which customers can enter; absent if the sale has no tiers
    /// @param blocked true if the sale will take no entries at that time, because it lacks units or
    ///   the shop is closed
    record Opening(@JsonUnwrapped @Nullable Tier tier, Instant at, boolean blocked) {}
}
