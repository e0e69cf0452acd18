package com.winemall.order.orders.limits;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.limits.RaisedLimitRepository.RaisedLimit;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.UUID;

/// The [RaisedLimit] of one customer.
@Entity
public final class UnpaidLimit {

    @SuppressWarnings("UnusedVariable") // Queries read it.
    @Id
    private UUID customerId;

    private int bottlesMax;
    private String setBy;
    private Instant setAt;

    /// For JPA, which sets the fields afterwards.
    @SuppressWarnings("NullAway.Init")
    private UnpaidLimit() {}

    UnpaidLimit(CustomerId customer, RaisedLimit limit) {
        customerId = customer.value();
        bottlesMax = limit.bottlesMax();
        setBy = limit.setBy();
        setAt = limit.setAt();
    }

    RaisedLimit limit() {
        return new RaisedLimit(bottlesMax, setBy, setAt);
    }
}
