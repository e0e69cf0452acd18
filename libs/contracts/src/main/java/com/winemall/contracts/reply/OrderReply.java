package com.winemall.contracts.reply;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.Message;

/// The reply to a command of order-service, or a notification about its sales and orders.
public sealed interface OrderReply extends Message
        permits AllotmentReply, ShortageChanged, CustomerNotified {

    CommandId commandId();
}
