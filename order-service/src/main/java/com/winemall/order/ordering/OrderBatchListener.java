package com.winemall.order.ordering;

import com.winemall.order.core.OrderBatch;

/// Does what follows from a batch in other features, in the transaction that has stored it.
public interface OrderBatchListener {

    void stored(OrderBatch batch);
}
