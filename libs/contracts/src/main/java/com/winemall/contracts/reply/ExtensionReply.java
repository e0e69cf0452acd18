package com.winemall.contracts.reply;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import java.time.Instant;

/// The reply to `ExtendHold`.
public sealed interface ExtensionReply extends OrderReply {

    OrderId orderId();

    @Override
    default String key() {
        return orderId().toString();
    }

    /// The order's stock hold was extended.
    ///
    /// @param heldUntil the earliest time at which the hold expires
    record HoldExtended(CommandId commandId, OrderId orderId, Instant heldUntil)
            implements ExtensionReply {}

    /// There are backorders for one of the products, or the hold has ended.
    record HoldNotExtended(CommandId commandId, OrderId orderId) implements ExtensionReply {}
}
