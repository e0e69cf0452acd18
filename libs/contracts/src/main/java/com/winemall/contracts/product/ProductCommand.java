package com.winemall.contracts.product;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.Message;

/// A command to product-service.
public sealed interface ProductCommand extends Message permits StockCommand, AllotmentCommand {

    CommandId commandId();
}
