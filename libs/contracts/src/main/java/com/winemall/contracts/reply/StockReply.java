package com.winemall.contracts.reply;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The reply to a command about an order's stock.
public sealed interface StockReply extends SagaReply {

    /// All lines of the order are reserved.
    ///
    /// @param fromBackorder whether the order was backordered
    /// @param priceTerms the discounts and mixed cases that apply; absent if there are none, and
    ///   the order neither has a promo code nor was backordered
    record StockReserved(
            CommandId commandId,
            OrderId orderId,
            List<PricedLine> lines,
            boolean fromBackorder,
            @Nullable PriceTerms priceTerms)
            implements StockReply {
        public StockReserved {
            lines = List.copyOf(lines);
        }
    }

    /// The stock was not reserved, not even for a part of the order.
    ///
    /// @param reason the rejection reason: STOCK_OUT, PRODUCT_NOT_FOUND, WAIT_EXPIRED, INELIGIBLE,
    ///   or OVERDUE if the order was already released
    /// @param shortages the lines without enough stock
    record StockRejected(
            CommandId commandId, OrderId orderId, CancelReason reason, List<Shortage> shortages)
            implements StockReply {
        public StockRejected {
            shortages = List.copyOf(shortages);
        }
    }

    /// The order is backordered. Resent when its position changes, and followed by `StockReserved`
    /// or `StockRejected` with the same command ID.
    ///
    /// @param position the 1-based position in the backorder queue
    record StockBackordered(
            CommandId commandId,
            OrderId orderId,
            ProductId productId,
            LocalizedText title,
            int position,
            Instant waitUntil)
            implements StockReply {}

    /// The units of the order left the stock.
    record StockCommitted(CommandId commandId, OrderId orderId) implements StockReply {}

    /// The removed units of an adjusted order were released.
    ///
    /// @param orderVersion the order version from the command
    record HoldAdjusted(CommandId commandId, OrderId orderId, long orderVersion)
            implements StockReply {}

    /// The stock cannot be committed: the order has no hold, as after a data loss.
    record StockCommitRejected(CommandId commandId, OrderId orderId) implements StockReply {}

    /// Units that were held for the unpaid order have been sold at the POS. This is sent at once
    /// with the ID of the order's `ReserveStock`, and is also the reply to a later `ReserveStock`
    /// or `CommitStock`.
    record StockSoldAtPos(CommandId commandId, OrderId orderId) implements StockReply {}

    /// No units are held for the order any more. A late `ReserveStock` for it will be rejected.
    record StockReleased(CommandId commandId, OrderId orderId) implements StockReply {}

    /// The units of the order are back in stock. A late `CommitStock` for it will be rejected.
    record StockReturned(CommandId commandId, OrderId orderId) implements StockReply {}
}
