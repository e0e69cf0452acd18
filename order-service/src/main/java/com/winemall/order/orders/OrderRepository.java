package com.winemall.order.orders;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.rules.OrderBatch;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Stored orders. Only [OrderChangeService] locks and writes them.
public interface OrderRepository {

    void insert(Collection<Order> orders);

    /// Locks orders. Unknown ids are left out. The other orders in their boxes are locked with
    /// them, but are not returned.
    Locked lock(Set<OrderId> ids);

    /// Locks the orders in these boxes, ordered by id.
    List<Order> lockBoxes(Set<OrderId> boxIds);

    /// Returns the orders in a box, the oldest first.
    List<Order> inBox(OrderId boxId);

    /// Locks orders that are due, skipping those that another transaction has locked.
    ///
    /// @param resendsDueBy the cut-off used instead of `now` for orders waiting on the saga rather
    ///   than a customer
    List<Order> lockDue(Instant now, Instant resendsDueBy, int max);

    /// Locks the payments of orders that are already locked. Payments need their own lock, because
    /// their leases and references change without the order's lock.
    List<Payment> lockPayments(Set<OrderId> ids);

    /// Updates orders, and inserts or replaces payments.
    void update(List<Order> orders, List<Payment> payments);

    /// Unknown ids are left out.
    List<Order> findAll(Set<OrderId> ids);

    Optional<Order> find(OrderId id);

    /// Returns the orders that replace bottles of these, the oldest first.
    List<Order> replacementsOf(Set<OrderId> ids);

    /// Returns orders whose deadline to pay or to collect was not moved for all closed days up to
    /// `closedUntil`, or up to `stoppedUntil` for a short payment window, which ignores holidays.
    Set<OrderId> withDeadlineCountingBefore(Instant closedUntil, Instant stoppedUntil, int max);

    /// A customer's orders, newest first.
    ///
    /// @param status the status filter, or null for all statuses
    /// @param after the list starts behind this order; null for the newest
    List<Order> of(
            CustomerId customer,
            @Nullable OrderStatus status,
            @Nullable OrderId after,
            long offset,
            int size);

    long count(CustomerId customer, @Nullable OrderStatus status);

    Set<OrderId> inDoubt();

    boolean anyExists();

    /// Returns the order that was placed last, of any customer.
    Optional<Order> newest();

    /// Returns the unfinished orders that are to be collected in these stores.
    Set<OrderId> awaitingPickupIn(Collection<StoreId> stores);

    /// Returns the orders that are paid by transfer, and are unpaid or lack money.
    Set<OrderId> awaitingTransfer();

    /// Returns the addresses of the orders of these customers, in no particular order.
    Map<CustomerId, List<Fulfilment.Address>> addressesOf(Collection<CustomerId> customers);

    /// Returns the statuses of the orders that are active, or have changed since a time.
    ///
    /// @param max the number of orders for each customer; the newest are chosen
    List<CurrentStatus> currentStatuses(Collection<CustomerId> customers, Instant since, int max);

    /// @param orders the locked orders, ordered by id
    /// @param payments [#lockPayments], without a query if they were locked with the orders
    record Locked(List<Order> orders, OrderBatch.Source<Payment> payments) {}

    /// @param position the 1-based position in the backorder queue
    record CurrentStatus(
            OrderId id,
            CustomerId customerId,
            OrderStatus status,
            @Nullable CancelReason reason,
            @Nullable Long position,
            @Nullable SaleId saleId,
            long version,
            Instant updatedAt) {}
}
