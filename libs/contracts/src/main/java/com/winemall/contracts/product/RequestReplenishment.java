package com.winemall.contracts.product;

import com.winemall.contracts.Message;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import java.time.Instant;

/// Order more units from the supplier.
public record RequestReplenishment(
        ReplenishmentId replenishmentId, ProductId productId, int quantity, Instant requestedAt)
        implements Message {
    @Override
    public String key() {
        return productId.toString();
    }
}
