package com.winemall.contracts.reply;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import java.time.Instant;

/// The email to the winner of a ballot was sent, or never will be. The payment window starts then.
public record WinnerNotified(CommandId commandId, OrderId orderId, Instant at)
        implements OrderReply {

    @Override
    public String key() {
        return orderId.toString();
    }
}
