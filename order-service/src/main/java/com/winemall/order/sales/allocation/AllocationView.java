package com.winemall.order.sales.allocation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.order.sales.web.AllocationStatus;
import com.winemall.order.sales.web.GrantActions;
import com.winemall.settings.payment.OfferedMethod;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The staff view of an allocation. Top-level wine fields describe the first item.
///
/// @param id the allocation ID
/// @param name the allocation name
/// @param productId the product ID
/// @param quantity the number of units (bottles or cases) in the sale
/// @param price the unit price, in minor units of the shop's currency; defaults to the list price
/// @param startsAt when the sale is scheduled to start
/// @param endsAt when the sale ends
/// @param leftover the destination of the allocation's unclaimed units
/// @param message the merchant's offer message
/// @param paymentMethods the accepted payment methods; defaults to the shop's methods
/// @param status the allocation status. `ALLOTTING`: reserving stock. `SHORT`: insufficient stock.
///   `SCHEDULED`: offers not yet sent. `GRANTING`: filling allocation requests. `KEPT`: leftover
///   units await a staff decision. `RETURNING`: releasing leftover units
/// @param available the units in stock for the sale; present only if stock is insufficient
/// @param totals the unit totals; absent in list responses
/// @param minimumBottles the minimum order size in bottles, if any
/// @param items the wines on offer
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
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OfferedMethod> paymentMethods,
        AllocationStatus status,
        @Nullable Integer available,
        @Nullable AllocationTotals totals,
        @Nullable Integer minimumBottles,
        @Nullable List<AllocationItem> items) {

    /// @param balances the lookup for an item's balances, which returns null to omit the totals
    static AllocationView of(Offer offer, Function<SaleId, @Nullable AllocationBalances> balances) {
        return of(offer, balances, (_, _) -> null);
    }

    /// @param actions the lookup for the actions on an item that has balances
    static AllocationView of(
            Offer offer,
            Function<SaleId, @Nullable AllocationBalances> balances,
            BiFunction<Sale, AllocationBalances, @Nullable GrantActions> actions) {
        var items =
                offer.items().stream()
                        .map(it -> AllocationItem.of(it, balances.apply(it.id()), actions))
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

    /// One wine in an allocation.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units (bottles or cases) in the sale
    /// @param price the unit price, in minor units of the shop's currency; defaults to the list
    ///   price
    /// @param leftover the destination of the allocation's unclaimed units
    /// @param status the allocation status. `ALLOTTING`: reserving stock. `SHORT`: insufficient
    ///   stock. `SCHEDULED`: offers not yet sent. `GRANTING`: filling allocation requests. `KEPT`:
    ///   leftover units await a staff decision. `RETURNING`: releasing leftover units
    /// @param available the units in stock for the sale; present only if stock is insufficient
    /// @param cancellationMessage the merchant's cancellation message; present only after
    ///   cancellation
    /// @param totals the unit totals for this wine
    /// @param actions what staff can do now; only in `GET /api/allocations/{id}`
    record AllocationItem(
            ProductId productId,
            int quantity,
            @Nullable Long price,
            Leftover leftover,
            AllocationStatus status,
            @Nullable Integer available,
            @Nullable String cancellationMessage,
            @Nullable AllocationTotals totals,
            @Nullable GrantActions actions) {

        static AllocationItem of(
                Sale item,
                @Nullable AllocationBalances balances,
                BiFunction<Sale, AllocationBalances, @Nullable GrantActions> actions) {
            return new AllocationItem(
                    item.plan().productId(),
                    item.plan().quantity(),
                    item.plan().price(),
                    item.leftover(),
                    AllocationStatus.of(item),
                    item.missing() > 0 ? item.available() : null,
                    item.cancellationMessage(),
                    balances == null ? null : AllocationTotals.of(item, balances),
                    balances == null ? null : actions.apply(item, balances));
        }
    }

    /// An allocation's totals, excluding ended orders.
    ///
    /// @param customers the number of customers on the list
    /// @param listed the units offered as shares
    /// @param taken the units ordered from shares
    /// @param requested the additional units requested
    /// @param granted the requested units that were granted
    /// @param grantedManually the units granted manually by staff
    /// @param paid the units paid for
    /// @param free the units that staff can still grant; after the allocation ends, the units not
    ///   in any order
    record AllocationTotals(
            int customers,
            int listed,
            int taken,
            int requested,
            int granted,
            int grantedManually,
            int paid,
            int free) {

        static AllocationTotals of(Sale allocation, AllocationBalances balances) {
            var shares = balances.shares();
            return new AllocationTotals(
                    shares.size(),
                    balances.listed(),
                    balances.units(it -> it.isLive() && it.action() == Action.TAKEN),
                    shares.stream().mapToInt(Share::requested).sum(),
                    balances.units(it -> it.isLive() && it.action() == Action.GRANTED),
                    balances.units(it -> it.isLive() && it.action() == Action.GRANTED_MANUALLY),
                    balances.units(it -> it.state() == AllocationOrder.State.PAID),
                    balances.free(allocation));
        }
    }
}
