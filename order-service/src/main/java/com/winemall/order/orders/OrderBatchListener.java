package com.winemall.order.orders;

import com.winemall.order.orders.core.OrderBatch;

/// Does what follows from a batch in other features, in the transaction that has stored it.
public interface OrderBatchListener {

    void stored(OrderBatch batch);
}
