package com.winemall.product.stock;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;

/// Units that are set aside for a sale and not in its allotment yet. They count as held.
///
/// @param commandId the `EarmarkStock` that it replies to
/// @param version the version of the sale's plan
/// @param wanted the units that the sale requests; 0 once it has its allotment
/// @param units the units set aside so far; may exceed `wanted` if more were received for the sale
/// @param behind a sequence in the product's backorder queue. Orders up to it came before the sale,
///   and get units first
public record Earmark(
        SaleId saleId,
        ProductId productId,
        CommandId commandId,
        int version,
        int wanted,
        int units,
        long behind) {

    int missing() {
        return Math.max(0, wanted - units);
    }

    Earmark plus(int more) {
        return new Earmark(
                saleId, productId, commandId, version, wanted, Math.addExact(units, more), behind);
    }

    /// Returns the earmark after these units were sold at the POS. A sale that had all its units
    /// requests fewer from now on, because it would not open with one missing.
    Earmark without(int sold) {
        int left = units - sold;
        int stillWanted = missing() > 0 ? wanted : Math.min(wanted, Math.max(1, left));
        return new Earmark(saleId, productId, commandId, version, stillWanted, left, behind);
    }

    /// Returns the earmark that is left after these units went to the sale's allotment.
    Earmark allotted(int taken) {
        return new Earmark(saleId, productId, commandId, version, 0, units - taken, behind);
    }

    StockEarmarked reply() {
        return new StockEarmarked(commandId, saleId, units);
    }
}
