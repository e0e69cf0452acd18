package com.winemall.order.sales.allocation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.Draw;
import com.winemall.order.sales.core.Holdings;
import com.winemall.order.sales.core.Leftover;
import com.winemall.order.sales.core.LogEntry.Action;
import com.winemall.order.sales.core.Sale;
import com.winemall.order.sales.core.Share;
import com.winemall.order.sales.web.AllocationStatus;
import com.winemall.settings.OfferedWay;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An allocation as staff see it.
///
/// @param message the merchant's words in its offers
/// @param waysToPay absent for the shop's ways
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
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OfferedWay> waysToPay,
        AllocationStatus status,
        @Nullable Integer available,
        @Nullable AllocationTotals totals,
        @Nullable Integer minimumBottles,
        @Nullable List<AllocationItem> items) {

    static AllocationView of(Sale allocation, @Nullable Holdings holdings) {
        var plan = allocation.plan();
        return new AllocationView(
                allocation.id(),
                plan.name(),
                plan.productId(),
                plan.quantity(),
                plan.price(),
                plan.startsAt(),
                plan.endsAt(),
                allocation.leftover(),
                plan.message(),
                plan.waysToPay(),
                AllocationStatus.of(allocation),
                allocation.missing() > 0 ? allocation.available() : null,
                holdings == null ? null : AllocationTotals.of(allocation, holdings), null, null);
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
            @Nullable AllocationTotals totals) {}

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

        static AllocationTotals of(Sale allocation, Holdings holdings) {
            var shares = holdings.shares();
            return new AllocationTotals(
                    shares.size(),
                    holdings.listed(),
                    holdings.units(it -> it.isLive() && it.action() == Action.TAKEN),
                    shares.stream().mapToInt(Share::wished).sum(),
                    holdings.units(it -> it.isLive() && it.action() == Action.GRANTED),
                    holdings.units(it -> it.isLive() && it.action() == Action.GIVEN),
                    holdings.units(it -> it.state() == Draw.State.PAID),
                    holdings.free(allocation));
        }
    }
}
