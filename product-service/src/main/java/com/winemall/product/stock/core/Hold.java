package com.winemall.product.stock.core;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The state of one product's units for one order.
///
/// @param commandId the `ReserveStock` that created it, or the command that released the order's
///   stock if that arrived first
/// @param customerId the customer ID; absent if the releasing command arrived first
/// @param saleId the sale that the units belong to
/// @param title the title of the product when it was reserved; absent if there is no such product
/// @param unitPrice the unit price at reservation time, in minor units
/// @param isBackorder whether the order is or was backordered
@RecordBuilder
public record Hold(
        OrderId orderId,
        ProductId productId,
        CommandId commandId,
        @Nullable CustomerId customerId,
        @Nullable SaleId saleId,
        int quantity,
        @Nullable LocalizedText title,
        long unitPrice,
        boolean isBackorder,
        State state)
        implements HoldBuilder.With {

    Hold to(State next) {
        return withState(next);
    }

    /// Returns the hold of a backorder that gets its units. It has the current price, not the price
    /// at the time when the order became a backorder.
    Hold served(Stock stock) {
        return with().title(stock.title()).unitPrice(stock.price()).state(new State.Held()).build();
    }

    /// Returns the units that the order has paid for and not cancelled.
    int paidUnits() {
        return state instanceof State.Committed(int restocked, int writtenOff)
                ? quantity - restocked - writtenOff
                : 0;
    }

    int writtenOff() {
        if (state instanceof State.Committed sold) {
            return sold.writtenOff();
        }
        return state instanceof State.Returned(int writtenOff) ? writtenOff : 0;
    }

    public sealed interface State {

        /// The units are not for sale until the saga commits or releases them.
        record Held() implements State {}

        /// The order is backordered and has no units yet.
        ///
        /// @param sequence the sort key in the backorder queue; not the position, because orders
        ///   leave the queue
        /// @param position the one-based position last reported to the customer
        record Backordered(long sequence, int position, Instant waitUntil) implements State {}

        /// There were too few units. The rejection is stored, so that a duplicate command gets the
        /// same reply.
        ///
        /// @param available the number of units that a new order could have had at that moment
        record Rejected(CancelReason reason, int available) implements State {}

        /// The order is paid and the units have left the stock.
        ///
        /// @param restocked the number of units that were removed from the order and are for sale
        ///   again
        /// @param writtenOff the number of units that were removed from the order and cannot be
        ///   sold again
        record Committed(int restocked, int writtenOff) implements State {

            /// Applies an adjustment. The units that the order keeps only ever fall, and those that
            /// are restocked only ever rise, so a duplicate or late command has no effect. The
            /// others are written off.
            Committed adjusted(int sold, AdjustedLine line) {
                int remaining = Math.min(sold - restocked - writtenOff, line.quantity());
                int totalRestocked =
                        Math.max(restocked, sold - line.quantity() - line.writtenOff());
                return new Committed(totalRestocked, sold - remaining - totalRestocked);
            }
        }

        /// The order has ended. The hold is retained, so that a `ReserveStock` that arrives after
        /// the `ReleaseStock` is rejected.
        record Released() implements State {}

        /// Units of the unpaid order were sold at the POS, so the order cannot be paid.
        record SoldAtPos() implements State {}

        /// The order was paid, then ended, and its units were returned.
        ///
        /// @param writtenOff the number of units that were not restocked
        record Returned(int writtenOff) implements State {}
    }
}
