package com.winemall.order.orders.core.rules;

import com.winemall.contracts.order.OrderEvent.WithdrawalEnded;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.order.Order;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Creates the events about returns that end without a refund. Each names all of its items.
final class WithdrawalEvents {

    private WithdrawalEvents() {}

    static WithdrawalEnded closed(
            Order order,
            List<PricedLine> items,
            boolean isRejected,
            @Nullable String message,
            Instant now) {
        return new WithdrawalEnded(
                order.id(),
                order.version(),
                order.customerId(),
                items.getFirst(),
                isRejected,
                message,
                now,
                null,
                null,
                null,
                afterFirst(items));
    }

    static WithdrawalEnded notRefunded(Order order, List<PricedLine> items, Adjustment adjustment) {
        return new WithdrawalEnded(
                order.id(),
                order.version(),
                order.customerId(),
                items.getFirst(),
                true,
                adjustment.message(),
                adjustment.requestedAt(),
                true,
                adjustment.repricing(),
                OrderEvents.ifPositive(adjustment.retained()),
                afterFirst(items));
    }

    static @Nullable List<PricedLine> afterFirst(List<PricedLine> items) {
        return items.size() > 1 ? items.stream().skip(1).toList() : null;
    }
}
