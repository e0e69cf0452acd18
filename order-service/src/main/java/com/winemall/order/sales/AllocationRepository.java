package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.sales.core.allocation.AllocationLogEntry;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Queries about the lists of allocations.
public interface AllocationRepository {

    /// Returns the allocations that have sent their offers and have the customer on their list, the
    /// newest first.
    List<SaleId> offeredTo(CustomerId customer);

    /// Returns the units in the orders of an allocation, including ended orders whose units are not
    /// back yet.
    int unitsInOrders(SaleId id);

    /// Lists the log of an allocation, the newest entry first.
    List<LoggedAction> log(SaleId id, long offset, int size);

    long countLog(SaleId id);

    /// An allocation log entry, with the current status of its order.
    ///
    /// @param number the gapless sequence number, starting at 1
    /// @param at when the action occurred
    /// @param action the action type
    /// @param customerId the affected customer's ID, if any
    /// @param quantity the number of units involved
    /// @param orderId the related order's ID, if any
    /// @param orderStatus the current order status
    /// @param staff the staff member who performed the action, if any
    record LoggedAction(
            long number,
            Instant at,
            AllocationLogEntry.Action action,
            @Nullable CustomerId customerId,
            int quantity,
            @Nullable OrderId orderId,
            @Nullable OrderStatus orderStatus,
            @Nullable String staff) {}
}
