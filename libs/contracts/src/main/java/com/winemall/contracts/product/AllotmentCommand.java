package com.winemall.contracts.product;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WireName;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A command about the stock reserved for a sale (its allotment).
public sealed interface AllotmentCommand extends ProductCommand {

    SaleId saleId();

    @Override
    default String key() {
        return saleId().toString();
    }

    /// Set units aside for a planned sale: those that there are now, and the missing ones as they
    /// come in. Has no effect once the sale has its allotment.
    ///
    /// @param version of the plan; a newer one replaces it, an older one has no effect
    /// @param offerId the offer that the sale is an item of; absent if that is `saleId`
    @WireName("EarmarkStock")
    record EarmarkStock(
            CommandId commandId,
            SaleId saleId,
            int version,
            ProductId productId,
            int quantity,
            @Nullable SaleId offerId)
            implements AllotmentCommand {}

    /// Reserve all units of a sale, or none, beginning with those earmarked for it. If it has an
    /// allotment with fewer units, that one grows.
    ///
    /// @param quantity includes the units that `ReduceAllotment` has taken out, so it never falls
    /// @param price of one unit in minor units; the list price if absent
    /// @param offerId the offer that the sale is an item of; absent if that is `saleId`
    @WireName("AllotStock")
    record AllotStock(
            CommandId commandId,
            SaleId saleId,
            ProductId productId,
            int quantity,
            @Nullable Long price,
            @Nullable SaleId offerId)
            implements AllotmentCommand {}

    /// The open sale sells fewer units. The numbers are totals, so a repeated or late command has
    /// no effect. Units that orders have drawn are never taken.
    ///
    /// @param givenBack units that go back to the stock
    /// @param writtenOff units that leave the stock, without being for sale in between
    /// @param reason for the last units that were written off
    @WireName("ReduceAllotment")
    record ReduceAllotment(
            CommandId commandId,
            SaleId saleId,
            int givenBack,
            int writtenOff,
            @Nullable String reason)
            implements AllotmentCommand {}

    /// Note how many units of the allotment are promised to customers, so that a sale at the
    /// counter takes other units first. The reply is `AllotmentReduced`, with its earlier total.
    ///
    /// @param quantity includes the units that orders have drawn
    /// @param at when the sale counted them; a command with an earlier time than the last one has
    ///   no effect
    @WireName("PromiseAllotment")
    record PromiseAllotment(CommandId commandId, SaleId saleId, int quantity, Instant at)
            implements AllotmentCommand {}

    /// The sale is over: return its unsold units to the stock.
    ///
    /// @param heir the target release, which gets them instead if it is planned or open with this
    ///   product
    /// @param writtenOff as in `ReduceAllotment`, which this command may overtake; absent if there
    ///   are none
    @WireName("ReturnAllotment")
    record ReturnAllotment(
            CommandId commandId, SaleId saleId, @Nullable SaleId heir, @Nullable Integer writtenOff)
            implements AllotmentCommand {}
}
