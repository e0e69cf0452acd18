package com.winemall.contracts.reply;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.SaleId;
import org.jspecify.annotations.Nullable;

/// The reply to a command about a sale's allotment.
public sealed interface AllotmentReply extends OrderReply {

    SaleId saleId();

    @Override
    default String key() {
        return saleId().toString();
    }

    /// Units are earmarked for the planned sale. Resent with the same command ID when the quantity
    /// grows.
    record StockEarmarked(CommandId commandId, SaleId saleId, int quantity)
            implements AllotmentReply {}

    /// The units are reserved for the sale. Also sent without a command, when the point of sale
    /// returns units.
    ///
    /// @param quantity the allotted units, including those that `ReduceAllotment` has removed
    /// @param price the unit price in minor units
    /// @param wine the wine's title; absent only if the reply is resent after the sale has ended
    ///   and its wine was deleted
    /// @param unitMl the millilitres in one unit; absent if the title is absent
    record StockAllotted(
            CommandId commandId,
            SaleId saleId,
            int quantity,
            long price,
            @Nullable LocalizedText wine,
            @Nullable Integer unitMl)
            implements AllotmentReply {}

    /// The allotment was reduced.
    ///
    /// @param quantity all units that it has returned or written off so far
    record AllotmentReduced(CommandId commandId, SaleId saleId, int quantity)
            implements AllotmentReply {}

    /// Units that were set aside for the planned sale have been sold at the POS. This has the ID of
    /// the sale's `EarmarkStock`.
    ///
    /// @param requested the quantity that the plan is to have from now on
    /// @param quantity the units that are still set aside
    record EarmarkSoldAtPos(CommandId commandId, SaleId saleId, int requested, int quantity)
            implements AllotmentReply {}

    /// Units of the allotment have been sold at the POS.
    ///
    /// @param quantity all units that it has lost in this way so far
    record AllotmentSoldAtPos(CommandId commandId, SaleId saleId, int quantity)
            implements AllotmentReply {}

    /// There are fewer units in stock than the sale requested.
    record AllotmentRejected(CommandId commandId, SaleId saleId, int requested, int available)
            implements AllotmentReply {}

    /// The units that the sale did not sell are back in stock.
    ///
    /// @param targetReleaseUnits the target release's new total, counted as in `StockAllotted`, if
    ///   the command named one
    record AllotmentReturned(
            CommandId commandId, SaleId saleId, int quantity, @Nullable Integer targetReleaseUnits)
            implements AllotmentReply {

        public AllotmentReturned(CommandId commandId, SaleId saleId, int quantity) {
            this(commandId, saleId, quantity, null);
        }
    }
}
