package com.winemall.order.fulfilment.address;

import com.winemall.contracts.OrderId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

/// Marks an order whose address the customer no longer wants to be offered.
@Entity
public final class HiddenAddress {

    @Id private UUID orderId;

    @SuppressWarnings("UnusedVariable") // A query reads it.
    private UUID customerId;

    /// For JPA, which sets the fields afterwards.
    @SuppressWarnings("NullAway.Init")
    private HiddenAddress() {}

    OrderId orderId() {
        return new OrderId(orderId);
    }
}
