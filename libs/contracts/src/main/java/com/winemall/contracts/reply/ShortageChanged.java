package com.winemall.contracts.reply;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import java.util.List;

/// These paid orders lack units of the product, because they were sold at the POS.
///
/// @param version the version of the product's shortage; a newer message replaces the earlier ones
/// @param orders the affected orders; empty once no units are missing
public record ShortageChanged(
        CommandId commandId, ProductId productId, long version, List<OrderId> orders)
        implements OrderReply {

    public ShortageChanged {
        orders = List.copyOf(orders);
    }

    @Override
    public String key() {
        return productId.toString();
    }
}
