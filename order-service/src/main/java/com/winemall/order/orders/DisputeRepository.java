package com.winemall.order.orders;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.provider.PaymentProvider.Dispute;
import com.winemall.order.orders.core.refunds.OrderDispute;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Stored disputes. These queries do not lock the orders.
public interface DisputeRepository extends OrderChildRepository<OrderDispute> {

    /// Returns the orders that have an open dispute.
    Set<OrderId> undecided();

    /// Lists disputes, the one with the next deadline first.
    ///
    /// @param order the order ID, or null for all open disputes
    List<OfOrder> list(@Nullable UUID order, long offset, int size);

    long count(@Nullable UUID order);

    /// A payment dispute with its order ID.
    ///
    /// @param orderId the order ID
    /// @param dispute the dispute details
    record OfOrder(OrderId orderId, @JsonUnwrapped Dispute dispute) {}
}
