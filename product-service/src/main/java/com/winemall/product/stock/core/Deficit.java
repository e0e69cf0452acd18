package com.winemall.product.stock.core;

import com.winemall.contracts.OrderId;
import java.time.Instant;
import java.util.List;

/// The units of a product that paid orders lack, because they were sold at the POS.
///
/// @param orders the orders that are short, the newest first
/// @param version the version, which increases with each change
public record Deficit(int units, List<OrderId> orders, long version) {

    static final Deficit NONE = new Deficit(0, List.of(), 0);

    Deficit plus(int more) {
        return new Deficit(units + more, orders, version + 1);
    }

    /// This version is reported, and order-service ignores lower ones. It follows the clock, so
    /// that it still grows after the stock's database has lost data.
    Deficit of(List<OrderId> others, Instant now) {
        return new Deficit(units, others, Math.max(version + 1, now.toEpochMilli()));
    }
}
