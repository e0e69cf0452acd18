package com.winemall.contracts.product;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.pricing.PriceRequest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A saga command for an order's stock. Each contains the lines, because it may arrive before
/// `ReserveStock`.
public sealed interface StockCommand extends ProductCommand {

    OrderId orderId();

    List<OrderLine> lines();

    @Override
    default String key() {
        return orderId().toString();
    }

    /// Reserve all lines of the order, or none. The hold lasts until the saga commits or releases
    /// it.
    ///
    /// @param waitUntil when the order leaves the backorder queue without stock
    /// @param priceRequest what the reply's price terms depend on; absent if it needs none
    record ReserveStock(
            CommandId commandId,
            OrderId orderId,
            CustomerId customerId,
            List<OrderLine> lines,
            WhenOutOfStock whenOutOfStock,
            @Nullable SaleId saleId,
            Instant waitUntil,
            @Nullable PriceRequest priceRequest)
            implements StockCommand {
        public ReserveStock {
            lines = List.copyOf(lines);
        }

        /// Returns the sale from whose allotment this wine is drawn, or null for the catalogue.
        public @Nullable SaleId saleOf(ProductId wine) {
            return OrderLine.saleOf(wine, lines, saleId);
        }
    }

    /// The order's payment is authorised: remove its units from the stock.
    record CommitStock(CommandId commandId, OrderId orderId, List<OrderLine> lines)
            implements StockCommand {
        public CommitStock {
            lines = List.copyOf(lines);
        }
    }

    /// The order was adjusted: release the removed units. Has no effect on an order that has ended.
    ///
    /// @param orderVersion the order version after the adjustment
    /// @param remaining the remaining quantity of each wine
    record AdjustHold(
            CommandId commandId, OrderId orderId, long orderVersion, List<AdjustedLine> remaining)
            implements StockCommand {
        public AdjustHold {
            remaining = List.copyOf(remaining);
        }

        @Override
        public List<OrderLine> lines() {
            return remaining.stream()
                    .map(line -> new OrderLine(line.productId(), line.quantity()))
                    .toList();
        }
    }

    /// Compensating command. The order was cancelled before its payment: release its units. Also
    /// valid if `ReserveStock` has not arrived.
    record ReleaseStock(CommandId commandId, OrderId orderId, List<OrderLine> lines)
            implements StockCommand {
        public ReleaseStock {
            lines = List.copyOf(lines);
        }
    }

    /// Compensating command. The order was cancelled after its payment: return its units to the
    /// stock. Also valid if `CommitStock` has not arrived.
    ///
    /// @param writtenOff the units that are not restocked; absent if there are none
    record ReturnStock(
            CommandId commandId,
            OrderId orderId,
            List<OrderLine> lines,
            @Nullable List<OrderLine> writtenOff)
            implements StockCommand {
        public ReturnStock {
            lines = List.copyOf(lines);
        }
    }
}
