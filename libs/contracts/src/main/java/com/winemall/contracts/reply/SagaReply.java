package com.winemall.contracts.reply;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;

/// A participant's reply to a saga command.
public sealed interface SagaReply extends Message permits StockReply, CouponReply {

    /// The command ID, used as the correlation ID. The saga ignores a reply to any command but the
    /// pending one, except for `StockSoldAtPos`.
    CommandId commandId();

    OrderId orderId();

    @Override
    default String key() {
        return orderId().toString();
    }
}
