package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.payments.PaymentSteps;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Stored payments. These methods read and lease them without locking their orders.
public interface PaymentRepository extends PaymentSteps.StoredPayments {

    /// Leases payments that are due, skipping those that another transaction has locked.
    List<Payment> lease(Instant now, Instant until, int max);

    Map<OrderId, Payment> of(Set<OrderId> orders);

    @Override
    default Optional<Payment> find(OrderId order) {
        return Optional.ofNullable(of(Set.of(order)).get(order));
    }

    /// Returns the payments whose last change was in this period, except those of free orders.
    ///
    /// @param until the end of the range (exclusive)
    Map<OrderId, Payment> changed(Instant from, Instant until);

    /// Returns whether any money was ever taken, even if it was refunded later.
    ///
    /// @param test whether to look for test payments or for real ones
    boolean anyCaptured(boolean test);

    /// Makes a payment due now if it is waiting for a retry after a failed request.
    void retryNow(OrderId order, Instant now);

    /// Counts the payments that await a provider request, by status.
    List<InFlightPayments> countInFlight();

    /// @param retrying the number of payments whose last provider request got no response
    /// @param oldest the earliest time at which one of them last changed
    record InFlightPayments(PaymentStatus status, long payments, long retrying, Instant oldest) {}
}
