package com.winemall.notification.restock;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A customer's order was cancelled because a product was out of stock.
///
/// @param orderedAt the customer is notified of restocks from then on
record LostSale(CustomerId customerId, ProductId productId, Instant orderedAt) {

    /// How long after a restock it is still worth an email.
    private static final Duration RECENT = Duration.ofHours(1);

    private static final int TIME_ORDERED = 7;

    /// Returns one loss for each product that was short.
    static List<LostSale> of(OrderCanceled canceled) {
        var orderedAt = orderedAt(canceled.orderId(), canceled.at());
        return canceled.shortages().stream()
                .map(shortage ->
                        new LostSale(canceled.customerId(), shortage.productId(), orderedAt))
                .distinct()
                .toList();
    }

    /// Whether the product has come back since the order. Orders and restocks arrive over two
    /// topics, in any order.
    ///
    /// @param last the latest restock; absent if the product has never come back
    boolean isRestockedBy(@Nullable StockReplenished last, Instant now) {
        return last != null
                && !last.at().isBefore(orderedAt)
                && last.at().plus(RECENT).isAfter(now);
    }

    /// An order's id is a UUID of version 7, which contains the time of the order.
    ///
    /// @param latest the order was not placed after this time
    static Instant orderedAt(OrderId order, Instant latest) {
        UUID id = order.value();
        if (id.version() != TIME_ORDERED) {
            return latest;
        }
        var orderedAt = Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16);
        return orderedAt.isAfter(latest) ? latest : orderedAt;
    }
}
