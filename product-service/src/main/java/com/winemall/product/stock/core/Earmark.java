package com.winemall.product.stock.core;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import io.soabase.recordbuilder.core.RecordBuilder;

/// Units that are set aside for a sale and not in its allotment yet. They count as held.
///
/// @param commandId the `EarmarkStock` that it replies to
/// @param version the version of the sale's plan
/// @param requested the units that the sale requests; 0 once it has its allotment
/// @param units the units set aside so far; may exceed `requested` if more were received for the
///   sale
/// @param behind a sequence in the product's backorder queue. Orders up to it came before the sale,
///   and get units first
@RecordBuilder
public record Earmark(
        SaleId saleId,
        ProductId productId,
        CommandId commandId,
        int version,
        int requested,
        int units,
        long behind)
        implements EarmarkBuilder.With {

    int missing() {
        return Math.max(0, requested - units);
    }

    Earmark plus(int more) {
        return withUnits(Math.addExact(units, more));
    }

    /// Returns the earmark after these units were sold at the POS. A sale that had all its units
    /// requests fewer from now on, because it would not open with one missing.
    Earmark without(int sold) {
        int remaining = units - sold;
        int stillRequested =
                missing() > 0 ? requested : Math.min(requested, Math.max(1, remaining));
        return with().requested(stillRequested).units(remaining).build();
    }

    /// Returns the earmark that is left after these units went to the sale's allotment.
    Earmark allotted(int allottedUnits) {
        return with().requested(0).units(units - allottedUnits).build();
    }

    /// Returns this sale's earmark with the wine, units and queue position of another.
    Earmark withUnitsOf(Earmark other) {
        return other.with().saleId(saleId).commandId(commandId).version(version).build();
    }

    /// Returns the earmark of a sale that has not requested any units yet.
    static Earmark empty(SaleId saleId, ProductId productId) {
        return new Earmark(saleId, productId, new CommandId(saleId + "/receipt"), 0, 0, 0, 0);
    }

    StockEarmarked reply() {
        return new StockEarmarked(commandId, saleId, units);
    }
}
