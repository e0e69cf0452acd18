package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.orders.core.Payment;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Stored orders. Only [OrderBatches] locks and writes them.
public interface Orders {

    void insert(Collection<Order> orders);

    /// Locks orders, ordered by id. Unknown ids are left out.
    List<Order> lock(Set<OrderId> ids);

    /// Locks orders that are due, skipping those that another transaction has locked.
    List<Order> lockDue(Instant now, int max);

    /// Locks the payments of locked orders: leases and references change without the order's lock.
    List<Payment> lockPayments(Set<OrderId> ids);

    /// Updates orders, and inserts or replaces payments.
    void update(List<Order> orders, List<Payment> payments);

    /// Has no effect if the order has a version already.
    void rememberTerms(OrderId id, String version);

    /// Unknown ids are left out.
    List<Order> findAll(Set<OrderId> ids);

    Optional<Order> find(OrderId id);

    /// A customer's orders, newest first.
    ///
    /// @param status null for all
    /// @param after the list starts behind this order; null for the newest
    List<Order> of(
            CustomerId customer,
            @Nullable OrderStatus status,
            @Nullable OrderId after,
            long offset,
            int size);

    long count(CustomerId customer, @Nullable OrderStatus status);
}
