package com.winemall.order.orders.core.order;

import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.order.OrderRevision.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The grace period that an order gets if a payment is in progress at its deadline (ADR 14).
public final class GracePeriod {

    public static final Duration LENGTH = Duration.ofMinutes(3);

    private final Order order;
    private final OrderState state;

    GracePeriod(Order order, OrderState state) {
        this.order = order;
        this.state = state;
    }

    /// Returns whether the customer left for 3-D Secure or the provider's payment window, and the
    /// result is still unknown.
    public boolean isCustomerAtProvider() {
        return state.isCustomerAtProvider;
    }

    @Internal
    public void setCustomerAtProvider(boolean isCustomerAtProvider) {
        order.revision().editProgress(Change.INTERNAL).isCustomerAtProvider = isCustomerAtProvider;
    }

    /// Returns null until the grace period starts. It is never cleared, which prevents a second
    /// one.
    public @Nullable Instant endsAt() {
        return state.graceEndsAt;
    }

    /// Returns the time from which online payments are rejected. It includes the grace period
    /// before the deadline has moved, so that a customer who returns in between can pay.
    public Instant payableUntil() {
        var end =
                state.isCustomerAtProvider && isAvailable()
                        ? deadline().plus(LENGTH)
                        : state.graceEndsAt;
        return end != null && end.isAfter(deadline()) ? end : deadline();
    }

    /// Starts the grace period, unless the order has had it. It counts from the deadline, however
    /// late the polling job is.
    @Internal
    public void start() {
        if (isAvailable()) {
            order.revision().edit().graceEndsAt = deadline().plus(LENGTH);
        }
    }

    /// Lets the grace period count from now.
    @Internal
    public void restart(Instant now) {
        order.revision().edit().graceEndsAt = now.plus(LENGTH);
    }

    /// Ends the grace period at the current deadline, because the stock is no longer held.
    @Internal
    public void revoke() {
        order.revision().edit().graceEndsAt = deadline();
        order.extend(deadline());
    }

    /// Payment at pick-up or by transfer has already extended the deadline.
    private boolean isAvailable() {
        return state.graceEndsAt == null && state.offlinePayment == null;
    }

    private Instant deadline() {
        return Objects.requireNonNull(state.paymentDueAt);
    }
}
