package com.winemall.contracts.product;

import com.winemall.contracts.Message;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import com.winemall.contracts.WireName;
import java.time.Instant;

/// Order more units from the supplier.
@WireName("RequestReplenishment")
public record RequestReplenishment(
        ReplenishmentId replenishmentId, ProductId productId, int quantity, Instant requestedAt)
        implements Message {
    @Override
    public String key() {
        return productId.toString();
    }
}
