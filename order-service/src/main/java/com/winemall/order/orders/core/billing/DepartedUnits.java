package com.winemall.order.orders.core.billing;

import static java.util.stream.Collectors.toMap;

import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineItem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The units of an order that are no longer in the shop, because they were handed over or written
/// off. A count of the stock is compared with them.
public record DepartedUnits(Order order, List<Adjustment> adjustments) {

    /// Returns the units of each wine of the order, or nothing if they may have changed after this
    /// time.
    public Map<ProductId, Integer> at(Instant time) {
        boolean hasLeft = order.status().isDispatched();
        if ((hasLeft && dispatchedAt().isAfter(time))
                || adjustments.stream()
                        .anyMatch(
                                it -> !it.removed().isEmpty() && it.requestedAt().isAfter(time))) {
            return Map.of();
        }
        return order.lines().stream()
                .collect(
                        toMap(
                                LineItem::productId,
                                it -> it.writtenOff() + (hasLeft ? it.quantity() : 0),
                                Integer::sum));
    }

    /// An order that has left without a shipment was handed to its customer.
    private Instant dispatchedAt() {
        var shippedAt = order.handover().shippedAt();
        return shippedAt != null
                ? shippedAt
                : Objects.requireNonNull(order.handover().receivedAt());
    }
}
