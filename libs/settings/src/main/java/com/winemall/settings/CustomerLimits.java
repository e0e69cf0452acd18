package com.winemall.settings;

import java.time.Duration;

/// How much stock one customer can hold without paying. Orders of limited sales do not count,
/// because sales have limits of their own.
///
/// @param bottlesMax bottles in all unpaid orders of a customer; 0 for no limit
/// @param lapsedOrdersMax orders that may end unpaid within `pause`; 0 for no limit
/// @param pause how long a customer who has reached `lapsedOrdersMax` cannot order, counted from
///   the end of the first of these orders
/// @param reservedUnitsMax the most units of one product that a customer's backorders can ask for
///   in total
public record CustomerLimits(
        @Setting(
                        initial = "24",
                        max = "100000",
                        required = true,
                        property = "winemall.orders.unpaid.bottles-max")
                int bottlesMax,
        @Setting(
                        initial = "3",
                        max = "1000",
                        required = true,
                        property = "winemall.orders.unpaid.lapsed-orders-max")
                int lapsedOrdersMax,
        @Setting(
                        initial = "1h",
                        min = "1m",
                        max = "7d",
                        required = true,
                        property = "winemall.orders.unpaid.pause")
                Duration pause,
        @Setting(
                        initial = "12",
                        min = "1",
                        max = "100000",
                        required = true,
                        property = "winemall.reservations.units-max")
                int reservedUnitsMax)
        implements Section {

    /// Returns whether unpaid orders are limited in any way.
    public boolean limitUnpaidOrders() {
        return bottlesMax > 0 || lapsedOrdersMax > 0;
    }
}
