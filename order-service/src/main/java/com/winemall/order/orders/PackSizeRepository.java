package com.winemall.order.orders;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.product.ProductEvent.PackSizeChanged;
import com.winemall.order.orders.core.order.Order;
import java.util.List;

/// How many bottles one unit of a wine has. The lines of an order get this with their prices, so
/// this read model of product-service's sizes serves what is decided before that: limits, and
/// offers.
public interface PackSizeRepository {

    /// Returns 1 for single bottles and for an unknown wine, and 0 for goods. This needs no query.
    int of(ProductId product);

    default boolean isGoods(ProductId product) {
        return of(product) == 0;
    }

    /// Stores the sizes that are newer than the stored ones, in the caller's transaction.
    void store(List<PackSizeChanged> events);

    /// Counts an order for the limits on unpaid bottles. An item of goods counts as one bottle, or
    /// a customer could hold all of them without paying.
    default Bottles countedTowardsLimit(Order order) {
        return Bottles.sum(
                order.lines(), line -> line.units().toBottles(Math.max(1, of(line.productId()))));
    }
}
