package com.winemall.order.orders;

import com.winemall.order.orders.core.rules.OrderBatch;

/// Lets other features react to a batch, in the transaction that has stored it.
public interface OrderBatchListener {

    void stored(OrderBatch batch);
}
