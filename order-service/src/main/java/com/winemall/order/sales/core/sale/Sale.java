package com.winemall.order.sales.core.sale;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.Placement;
import com.winemall.order.orders.core.pricing.LineItem;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The limited sale of one wine as it is stored. `LockedSale` has the rules that change it.
///
/// @param id the sale ID, which also identifies its allotment in product-service
/// @param plan the configuration; a sale at list price has no price until its units are allotted
/// @param wine the wine's title for emails; null until the units are allotted
/// @param unitMl the millilitres in one unit; absent as long as the title is
/// @param opensAt the actual start, which an operator may bring forward
/// @param requests how often it has requested units from product-service; part of each command's id
/// @param growsTo the larger quantity that it has requested, until product-service has replied
/// @param available the units that product-service had for it in its last reply. It is absent until
///   the reply to a new plan, and once the units are allotted
/// @param dueAt when `LockedSale.handleDue` has something to do next
/// @param deletedAt when the sale was soft-deleted, or null
@RecordBuilder
public record Sale(
        SaleId id,
        SaleKind kind,
        SalePlan plan,
        @Nullable LocalizedText wine,
        @Nullable Integer unitMl,
        Leftover leftover,
        SaleStatus status,
        Instant opensAt,
        int requests,
        @Nullable Integer growsTo,
        @Nullable Integer available,
        Shrinkage shrinkage,
        Offers offers,
        @Nullable SaleCancellation cancellation,
        @Nullable Instant dueAt,
        Instant createdAt,
        @Nullable Instant deletedAt,
        Item item)
        implements SaleBuilder.With {

    /// Creates a sale that has not requested units yet: see `LockedSale.schedule`.
    public static Sale planned(
            SaleId id, Item item, SaleKind kind, SalePlan plan, Leftover leftover, Instant now) {
        return new Sale(
                id,
                kind,
                plan,
                null,
                null,
                leftover,
                SaleStatus.SCHEDULED,
                plan.startsAt(),
                0,
                null,
                null,
                Shrinkage.NONE,
                Offers.NONE,
                null,
                null,
                now,
                null,
                item);
    }

    /// Returns how many units it still needs to open, or 0 if that is not known.
    public int missing() {
        return available == null || status.compareTo(SaleStatus.ALLOTTING) > 0
                ? 0
                : Math.max(0, plan.quantity() - available);
    }

    /// Returns whether product-service has not replied to its last request for units yet.
    public boolean awaitsUnits() {
        return status == SaleStatus.ALLOTTING
                || growsTo != null
                || (status == SaleStatus.OPEN && !shrinkage.confirmed())
                || (status == SaleStatus.SCHEDULED && available == null);
    }

    /// Returns whether the sale has its units and has reached its opening, and was not ended yet.
    public boolean isOpen(Instant now) {
        return status == SaleStatus.OPEN && !now.isBefore(opensAt);
    }

    /// Returns whether the sale was closed or its end has passed, even if the polling job is late.
    public boolean isOver(Instant now) {
        return status.isOver() || !now.isBefore(plan.endsAt());
    }

    public boolean isRelease() {
        return kind == SaleKind.RELEASE;
    }

    public boolean isAllocation() {
        return kind == SaleKind.ALLOCATION;
    }

    public boolean isBallot() {
        return kind == SaleKind.BALLOT;
    }

    /// Returns who can enter a release when, and have how many units.
    public TierSchedule tierSchedule() {
        return new TierSchedule(this);
    }

    /// Returns whether the customers of an allocation can take their shares.
    public boolean offersShares(Instant now) {
        return status == SaleStatus.OPEN && offers.sentAt() != null && now.isBefore(plan.endsAt());
    }

    /// Returns the terms of an order that draws from this sale's allotment.
    public Placement.Terms terms(OrderOrigin origin, WhenOutOfStock whenOutOfStock) {
        boolean hasMinimum =
                origin == OrderOrigin.ADMISSION
                        || origin == OrderOrigin.SHARE
                        || origin == OrderOrigin.BALLOT;
        return new Placement.Terms(
                origin,
                whenOutOfStock,
                item.offerId(),
                plan.paymentWindow(),
                hasMinimum ? plan.minimumBottles() : 0);
    }

    /// Returns the line of an order that draws these units from this sale's allotment.
    public LineItem line(int quantity) {
        return LineItem.ofItem(id, plan.productId(), quantity);
    }

    /// Returns the merchant's message if the sale was cancelled, and otherwise null.
    public @Nullable String cancellationMessage() {
        return cancellation == null ? null : cancellation.message();
    }

    /// Returns this sale without the due time, which changes often and which only the polling job
    /// reads.
    public Sale withoutDueTime() {
        return withDueAt(null);
    }

    /// The place of a sale in its [Offer].
    ///
    /// @param offerId the id of the first item, which is the `saleId` of all their orders
    /// @param position the 0-based item index
    public record Item(SaleId offerId, int position) {}

    /// The state of the offers to the customers on the list of an allocation.
    ///
    /// @param sentAt when the offers were sent; null until then
    /// @param ticket the notice counter, which keeps distinct notices from being deduplicated
    /// @param countFrom the time from which closed days have yet to extend the end; null means when
    ///   the offers were sent
    @RecordBuilder
    public record Offers(
            @Nullable Instant sentAt, boolean reminded, long ticket, @Nullable Instant countFrom)
            implements SaleOffersBuilder.With {

        static final Offers NONE = new Offers(null, false, 0, null);

        public Offers withNextTicket() {
            return withTicket(ticket + 1);
        }
    }
}
