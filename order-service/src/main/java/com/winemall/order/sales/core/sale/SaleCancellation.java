package com.winemall.order.sales.core.sale;

import com.winemall.contracts.CustomerId;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The merchant has cancelled a sale. Its orders are cancelled and its customers are notified in
/// steps of one transaction each, so that any instance can go on after a crash.
///
/// @param message the merchant's message to the customers
/// @param notifiedUntil the id of the last customer who was notified
/// @param notified how many customers were notified
/// @param dueAt when the next step is due; absent once the cancellation is finished
public record SaleCancellation(
        String message,
        Instant requestedAt,
        @Nullable UUID notifiedUntil,
        int notified,
        @Nullable Instant dueAt) {

    public boolean isFinished() {
        return dueAt == null;
    }

    /// @param customers the customers notified in this step
    public SaleCancellation after(List<CustomerId> customers, @Nullable Instant next) {
        var last = customers.isEmpty() ? notifiedUntil : customers.getLast().value();
        return new SaleCancellation(message, requestedAt, last, notified + customers.size(), next);
    }
}
