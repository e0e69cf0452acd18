package com.winemall.order.sales.allocation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.AllocationBalances;
import com.winemall.order.sales.core.AllocationLogEntry.Action;
import com.winemall.order.sales.core.AllocationOrder;
import com.winemall.order.sales.core.Leftover;
import com.winemall.order.sales.core.Offer;
import com.winemall.order.sales.core.Sale;
import com.winemall.order.sales.core.Share;
import com.winemall.order.sales.web.AllocationStatus;
import com.winemall.settings.OfferedMethod;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An allocation as staff see it. Its fields about a wine are those of the first item.
///
/// @param message the merchant's words in its offers
/// @param waysToPay absent for the shop's methods
/// @param available the units that product-service has for the allocation; present only if they are
///   too few
/// @param totals absent in lists
record AllocationView(
        SaleId id,
        String name,
        ProductId productId,
        int quantity,
        @Nullable Long price,
        Instant startsAt,
        Instant endsAt,
        Leftover leftover,
        @Nullable String message,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OfferedMethod> waysToPay,
        AllocationStatus status,
        @Nullable Integer available,
        @Nullable AllocationTotals totals,
        @Nullable Integer minimumBottles,
        @Nullable List<AllocationItem> items) {

    /// @param holdings reads an item's list, or returns null to leave out the totals
    static AllocationView of(Offer offer, Function<SaleId, @Nullable AllocationBalances> holdings) {
        var items =
                offer.items().stream()
                        .map(it -> AllocationItem.of(it, holdings.apply(it.id())))
                        .toList();
        var first = items.getFirst();
        var plan = offer.first().plan();
        return new AllocationView(
                offer.id(),
                plan.name(),
                first.productId(),
                first.quantity(),
                first.price(),
                plan.startsAt(),
                plan.endsAt(),
                first.leftover(),
                plan.message(),
                plan.paymentMethods(),
                statusOf(items.stream().map(AllocationItem::status).toList()),
                first.available(),
                first.totals(),
                plan.minimumBottles() == 0 ? null : plan.minimumBottles(),
                items);
    }

    /// An offer is open if one of its wines is, and otherwise as far as its slowest wine.
    private static AllocationStatus statusOf(List<AllocationStatus> ofItems) {
        return ofItems.contains(AllocationStatus.OPEN)
                ? AllocationStatus.OPEN
                : Collections.min(ofItems);
    }

    /// One wine of an allocation.
    record AllocationItem(
            ProductId productId,
            int quantity,
            @Nullable Long price,
            Leftover leftover,
            AllocationStatus status,
            @Nullable Integer available,
            @Nullable String calledOff,
            @Nullable AllocationTotals totals) {

        static AllocationItem of(Sale item, @Nullable AllocationBalances holdings) {
            return new AllocationItem(
                    item.plan().productId(),
                    item.plan().quantity(),
                    item.plan().price(),
                    item.leftover(),
                    AllocationStatus.of(item),
                    item.missing() > 0 ? item.available() : null,
                    item.cancellationMessage(),
                    holdings == null ? null : AllocationTotals.of(item, holdings));
        }
    }

    /// The totals of an allocation. They count units, except for `customers`, and leave out orders
    /// that have ended.
    ///
    /// @param free the units that staff can still give away; after the end, the units that no order
    ///   has
    record AllocationTotals(
            int customers,
            int listed,
            int taken,
            int wished,
            int granted,
            int given,
            int paid,
            int free) {

        static AllocationTotals of(Sale allocation, AllocationBalances holdings) {
            var shares = holdings.shares();
            return new AllocationTotals(
                    shares.size(),
                    holdings.listed(),
                    holdings.units(it -> it.isLive() && it.action() == Action.TAKEN),
                    shares.stream().mapToInt(Share::requested).sum(),
                    holdings.units(it -> it.isLive() && it.action() == Action.GRANTED),
                    holdings.units(it -> it.isLive() && it.action() == Action.GIVEN),
                    holdings.units(it -> it.state() == AllocationOrder.State.PAID),
                    holdings.free(allocation));
        }
    }
}
