package com.winemall.contracts.product;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import java.time.Instant;
import java.util.List;

/// A command to product-service.
public sealed interface ProductCommand extends Message
        permits StockCommand, AllotmentCommand, ProductCommand.ExtendHold {

    CommandId commandId();

    /// Extend an order's stock hold, unless there are backorders for one of its products.
    ///
    /// @param until the new expiry; a hold that already expires later is unchanged
    /// @param despiteBackorders whether the shop has granted the time, so that backorders do not
    ///   matter
    record ExtendHold(
            CommandId commandId,
            OrderId orderId,
            List<OrderLine> lines,
            Instant until,
            boolean despiteBackorders)
            implements ProductCommand {
        public ExtendHold {
            lines = List.copyOf(lines);
        }

        @Override
        public String key() {
            return orderId().toString();
        }
    }
}
