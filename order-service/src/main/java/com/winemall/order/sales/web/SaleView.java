package com.winemall.order.sales.web;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.PoolView;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Safeguards;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.Tier;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// A sale. Top-level wine fields describe the first item.
///
/// @param id the sale ID
/// @param kind the sale type; absent for a release
/// @param plan the sale's configuration
/// @param status the sale status
/// @param reason why the sale has not opened (`NOT_ENOUGH_STOCK`) or is paused (`OPERATOR` or
///   `DRIFT`)
/// @param available the units in stock for the sale; present only if stock is insufficient
/// @param missing the additional units needed before the sale can open
/// @param cancellationMessage the merchant's cancellation message; present only after cancellation
/// @param remaining the units available to a new customer, excluding those reserved for later tiers
/// @param waiting the number of customers on the waitlist
/// @param unpaid the reserved units that are released unless paid for; present only while the sale
///   is open
/// @param lotteryHash the hash of the secret that orders lottery entries before an opening
/// @param ballot the rules and progress; ballots only
/// @param now the server time, for countdowns that must not depend on the client's clock
/// @param items the wines on offer
/// @param totals what one, two and more units cost, up to the purchase limit or 24 units, in minor
///   units of the shop's currency. They include the cost of the smallest domestic delivery if the
///   shop offers no pick-up. Present for a release of one wine whose price is known
@RecordBuilder
public record SaleView(
        SaleId id,
        @Nullable SaleKind kind,
        @JsonUnwrapped SalePlan plan,
        Status status,
        @Nullable String reason,
        @Nullable Integer available,
        @Nullable Integer missing,
        @Nullable String cancellationMessage,
        long remaining,
        long waiting,
        @Nullable Long unpaid,
        @Nullable String lotteryHash,
        @Nullable BallotView ballot,
        Instant now,
        @Nullable List<SaleItem> items,
        @Nullable List<Long> totals)
        implements SaleViewBuilder.With {

    /// The protection against bots and duplicate accounts; absent if there is none.
    @JsonProperty
    public @Nullable Safeguards safeguards() {
        return plan.safeguards().equals(Safeguards.NONE) ? null : plan.safeguards();
    }

    /// The minimum order size, in bottles; absent if there is no minimum.
    @JsonProperty
    @Nullable Integer minimumBottles() {
        return plan.minimumBottles() == 0 ? null : plan.minimumBottles();
    }

    /// One wine in a sale.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units (bottles or cases) in the sale
    /// @param price the unit price, in minor units of the shop's currency, once known
    /// @param perCustomer the purchase limit per customer, in units
    /// @param tiers the access tiers, in opening order. Without tiers, the sale opens to all
    ///   customers at once
    /// @param remaining the units available to a new customer, excluding those reserved for later
    ///   tiers
    /// @param waiting the number of customers on the waitlist
    /// @param unpaid the reserved units that are released unless paid for; present only while the
    ///   sale is open
    /// @param status the sale status of this wine
    /// @param missing the additional units needed before the sale can open
    /// @param cancellationMessage the merchant's cancellation message; present only after
    ///   cancellation
    record SaleItem(
            ProductId productId,
            int quantity,
            @Nullable Long price,
            int perCustomer,
            @Nullable List<Tier> tiers,
            long remaining,
            long waiting,
            @Nullable Long unpaid,
            Status status,
            @Nullable Integer missing,
            @Nullable String cancellationMessage) {}

    private SaleItem asItem() {
        var tiers = plan.tiers().isEmpty() ? null : plan.tiers();
        return new SaleItem(
                plan.productId(),
                plan.quantity(),
                plan.price(),
                plan.perCustomer(),
                tiers,
                remaining,
                waiting,
                unpaid,
                status,
                missing,
                cancellationMessage);
    }

    /// Joins the views of the items. The offer has the status of the item that is most open.
    public static SaleView ofOffer(Offer offer, List<SaleView> items, @Nullable BallotView ballot) {
        var order =
                List.of(
                        Status.PAUSED,
                        Status.OPEN,
                        Status.SOLD_OUT,
                        Status.SCHEDULED,
                        Status.CLOSED);
        var leading =
                Collections.min(items, Comparator.comparingInt(it -> order.indexOf(it.status)));
        return items.getFirst()
                .with()
                .status(leading.status)
                .reason(leading.reason)
                .cancellationMessage(offer.cancellationMessage())
                .ballot(ballot)
                .totals(items.size() == 1 ? items.getFirst().totals : null)
                .items(items.stream().map(SaleView::asItem).toList())
                .build();
    }

    public enum Status {
        SCHEDULED,
        OPEN,
        SOLD_OUT,
        PAUSED,
        CLOSED
    }

    /// Shows a release that has no open pool.
    public static SaleView ofRelease(
            Sale release, @Nullable String lotteryHash, Duration paymentWindow, Instant now) {
        int remaining = release.status().isOver() ? 0 : release.plan().quantity();
        return withoutPool(release, remaining, lotteryHash, paymentWindow, now);
    }

    /// @param unitsInOrders the supplier of the ordered unit count, called only if the allocation
    ///   has not ended
    public static SaleView ofAllocation(
            Sale allocation, IntSupplier unitsInOrders, Duration paymentWindow, Instant now) {
        int remaining =
                allocation.isOver(now)
                        ? 0
                        : allocation.plan().quantity() - unitsInOrders.getAsInt();
        return withoutPool(allocation, remaining, null, paymentWindow, now);
    }

    /// A ballot is open from its first entries until the last units have gone to the next lots.
    public static SaleView ofBallot(
            Sale item,
            IntSupplier unitsInOrders,
            @Nullable String lotteryHash,
            Duration paymentWindow,
            Instant now) {
        if (!item.isOpen(now)) {
            return ofRelease(item, lotteryHash, paymentWindow, now);
        }
        int remaining = Math.max(0, item.plan().quantity() - unitsInOrders.getAsInt());
        return withoutPool(item, remaining, lotteryHash, paymentWindow, now);
    }

    private static SaleView withoutPool(
            Sale sale,
            int remaining,
            @Nullable String lotteryHash,
            Duration paymentWindow,
            Instant now) {
        boolean isShort = sale.missing() > 0;
        return new SaleView(
                sale.id(),
                sale.isRelease() ? null : sale.kind(),
                sale.plan().orPayableWithin(paymentWindow),
                statusOf(sale, null, now),
                isShort ? SaleProblem.NOT_ENOUGH_STOCK.code() : null,
                isShort ? sale.available() : null,
                isShort ? sale.missing() : null,
                sale.cancellationMessage(),
                remaining,
                0,
                null,
                lotteryHash,
                null,
                now,
                null,
                null);
    }

    public static SaleView ofOpenRelease(
            Sale release,
            PoolView pool,
            @Nullable String lotteryHash,
            Duration paymentWindow,
            Instant now) {
        return new SaleView(
                release.id(),
                null,
                release.plan().orPayableWithin(paymentWindow),
                status(release, pool, now),
                pool.pauseReason(),
                null,
                null,
                null,
                Math.max(0, free(release, pool) - release.tierSchedule().holdbackUnitsAt(now)),
                pool.waiting(),
                pool.held(),
                lotteryHash,
                null,
                now,
                null,
                null);
    }

    /// Redis learns that a release has shrunk only a moment after the commit.
    private static long free(Sale release, PoolView pool) {
        return Math.min(pool.free(), release.plan().quantity() - pool.held() - pool.sold());
    }

    /// @param pool the pool of an open release
    static Status statusOf(Sale sale, @Nullable PoolView pool, Instant now) {
        if (pool != null) {
            return status(sale, pool, now);
        }
        if (sale.isAllocation() ? sale.isOver(now) : sale.status().isOver()) {
            return Status.CLOSED;
        }
        boolean isOpen =
                sale.isAllocation() ? sale.offersShares(now) : sale.isBallot() && sale.isOpen(now);
        return isOpen ? Status.OPEN : Status.SCHEDULED;
    }

    private static Status status(Sale release, PoolView pool, Instant now) {
        if (release.isOver(now)) {
            return Status.CLOSED;
        }
        if (pool.state() == PoolState.PAUSED) {
            return Status.PAUSED;
        }
        if (now.isBefore(release.opensAt())) {
            return Status.SCHEDULED;
        }
        return pool.soldOut() || free(release, pool) <= release.tierSchedule().holdbackUnitsAt(now)
                ? Status.SOLD_OUT
                : Status.OPEN;
    }
}
