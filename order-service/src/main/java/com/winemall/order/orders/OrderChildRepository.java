package com.winemall.order.orders;

import com.winemall.order.orders.core.rules.OrderBatch;
import java.util.List;

/// A table whose rows belong to orders, and change only while their order is locked.
public interface OrderChildRepository<T> extends OrderBatch.Source<T> {

    /// Inserts or replaces rows.
    void store(List<T> rows);
}
