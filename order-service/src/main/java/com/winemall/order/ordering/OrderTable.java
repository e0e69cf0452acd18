package com.winemall.order.ordering;

import com.winemall.order.core.OrderBatch;
import java.util.List;

/// A table whose rows belong to orders, and change only while their order is locked.
public interface OrderTable<T> extends OrderBatch.Source<T> {

    /// Inserts or replaces rows.
    void store(List<T> rows);
}
