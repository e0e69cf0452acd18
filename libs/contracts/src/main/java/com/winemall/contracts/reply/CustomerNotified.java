package com.winemall.contracts.reply;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import java.time.Instant;

/// The payment request of an unattended order was sent, or never will be. The payment window starts
/// then.
public record CustomerNotified(CommandId commandId, OrderId orderId, Instant at)
        implements OrderReply {

    @Override
    public String key() {
        return orderId.toString();
    }
}
