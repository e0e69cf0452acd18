package com.winemall.order.orders;

import com.winemall.order.orders.core.refunds.Withdrawal;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Stored withdrawals. These queries do not lock the orders.
public interface WithdrawalRepository extends OrderChildRepository<Withdrawal> {

    Optional<Withdrawal> find(UUID id);

    /// Lists the withdrawals of all customers, the oldest first.
    ///
    /// @param after the id of the withdrawal before the first one; null for the start
    List<Withdrawal> page(Filter filter, @Nullable UUID after, long offset, int size);

    /// @param limit the number at which counting stops
    long count(Filter filter, long limit);

    /// @param status the status, or null for all returns awaiting receipt, refunded or not
    /// @param dispatched whether the order has left the shop, or null for all orders
    record Filter(Withdrawal.@Nullable Status status, @Nullable Boolean dispatched) {}
}
