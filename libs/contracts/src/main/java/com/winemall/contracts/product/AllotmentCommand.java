package com.winemall.contracts.product;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A command about the stock reserved for a sale (its allotment).
public sealed interface AllotmentCommand extends ProductCommand {

    SaleId saleId();

    @Override
    default String key() {
        return saleId().toString();
    }

    /// Earmark units for a planned sale: those in stock now, and the rest as they arrive. Has no
    /// effect once the sale has its allotment.
    ///
    /// @param version the plan version; a newer one replaces the plan, and an older one is ignored
    /// @param offerId the offer that the sale is an item of; absent if that is `saleId`
    /// @param swap absent unless the sale has just exchanged its wine with another item
    record EarmarkStock(
            CommandId commandId,
            SaleId saleId,
            int version,
            ProductId productId,
            int quantity,
            @Nullable SaleId offerId,
            @Nullable EarmarkSwap swap)
            implements AllotmentCommand {}

    /// Reserve all units of a sale, or none, beginning with those earmarked for it. If it has an
    /// allotment with fewer units, that one grows.
    ///
    /// @param quantity the allotted units, including those that `ReduceAllotment` has removed, so
    ///   the value never decreases
    /// @param price the unit price in minor units; the list price if absent
    /// @param offerId the offer that the sale is an item of; absent if that is `saleId`
    record AllotStock(
            CommandId commandId,
            SaleId saleId,
            ProductId productId,
            int quantity,
            @Nullable Long price,
            @Nullable SaleId offerId)
            implements AllotmentCommand {}

    /// Reduce the allotment of an open sale. The numbers are running totals, so the command is
    /// idempotent and safe to deliver late. Units that orders have drawn are never taken.
    ///
    /// @param returned the units to return to the stock
    /// @param writtenOff the units that leave the stock, without being for sale in between
    /// @param reason the reason for the latest write-off
    record ReduceAllotment(
            CommandId commandId,
            SaleId saleId,
            int returned,
            int writtenOff,
            @Nullable String reason)
            implements AllotmentCommand {}

    /// Record how many units of the allotment are promised to customers, so that a point of sale
    /// (POS) transaction takes other units first. The reply is `AllotmentReduced`, with its earlier
    /// total.
    ///
    /// @param quantity the promised units, including those that orders have drawn
    /// @param at when the sale counted them; a command with an earlier time than the last one has
    ///   no effect
    record PromiseAllotment(CommandId commandId, SaleId saleId, int quantity, Instant at)
            implements AllotmentCommand {}

    /// The sale is over: return its unsold units to the stock.
    ///
    /// @param targetReleaseId the target release, which gets them instead if it is planned or open
    ///   with this product
    /// @param writtenOff the written-off units, as in `ReduceAllotment`, which this command may
    ///   overtake; absent if there are none
    /// @param swap absent unless the sale has just handed its wine to the offer's first item
    record ReturnAllotment(
            CommandId commandId,
            SaleId saleId,
            @Nullable SaleId targetReleaseId,
            @Nullable Integer writtenOff,
            @Nullable EarmarkSwap swap)
            implements AllotmentCommand {}
}
