package com.winemall.order.orders.core.order;

import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.order.OrderRevision.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/// The grace period that an order gets if a payment is in progress at its deadline (ADR 14).
public final class GracePeriod {

    public static final Duration LENGTH = Duration.ofMinutes(3);

    private final Order order;

    GracePeriod(Order order) {
        this.order = order;
    }

    @Internal
    public void setCustomerAtProvider(boolean isCustomerAtProvider) {
        order.changeDeadline(
                Change.INTERNAL, it -> it.withIsCustomerAtProvider(isCustomerAtProvider));
    }

    /// Returns the time from which online payments are rejected. It includes the grace period
    /// before the deadline has moved, so that a customer who returns in between can pay.
    public Instant payableUntil() {
        var end =
                order.deadline().isCustomerAtProvider() && isAvailable()
                        ? deadline().plus(LENGTH)
                        : order.deadline().graceEndsAt();
        return end != null && end.isAfter(deadline()) ? end : deadline();
    }

    /// Starts the grace period, unless the order has had it. It counts from the deadline, however
    /// late the polling job is.
    @Internal
    public void start() {
        if (isAvailable()) {
            order.changeDeadline(Change.VISIBLE, it -> it.withGraceEndsAt(deadline().plus(LENGTH)));
        }
    }

    /// Payment at pick-up or by transfer has already extended the deadline.
    private boolean isAvailable() {
        return order.deadline().graceEndsAt() == null && order.offlinePayment() == null;
    }

    private Instant deadline() {
        return Objects.requireNonNull(order.deadline().paymentDueAt());
    }
}
