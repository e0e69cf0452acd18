package com.winemall.order.sales.core.allocation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A customer's request for more units than a release allows. In an allocation, such a request is
/// part of the [Share].
///
/// @param granted the units granted; null until the request is granted
/// @param orderId the ID of the order for the granted units
@RecordBuilder
public record AllocationRequest(
        UUID id,
        SaleId saleId,
        CustomerId customerId,
        int quantity,
        Instant requestedAt,
        @Nullable Integer granted,
        @Nullable OrderId orderId)
        implements AllocationRequestBuilder.With {

    public AllocationRequest granted(int units, OrderId order) {
        return with().granted(units).orderId(order).build();
    }

    public static AllocationRequest pending(
            UUID id, SaleId saleId, CustomerId customerId, int quantity, Instant requestedAt) {
        return new AllocationRequest(id, saleId, customerId, quantity, requestedAt, null, null);
    }
}
