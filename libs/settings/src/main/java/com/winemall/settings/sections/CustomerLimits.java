package com.winemall.settings.sections;

import java.time.Duration;

/// The limits on stock that one customer can reserve without paying. Orders from sales are
/// excluded, because sales have their own limits.
///
/// @param bottlesMax the maximum number of bottles across a customer's unpaid orders and
///   backorders, beyond which the customer can order only well-stocked wine; 0 for no limit
/// @param lapsedOrdersMax the maximum number of orders that may end unpaid within `pause`; 0 for no
///   limit
/// @param pause how long a customer who reaches `lapsedOrdersMax` cannot order, as an ISO 8601
///   duration; counted from the end of the first of those orders
/// @param backorderUnitsMax the maximum number of units of one product across a customer's
///   backorders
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
                        property = "winemall.backorders.units-max")
                int backorderUnitsMax)
        implements Section {

    /// Returns whether unpaid orders are limited in any way.
    public boolean limitUnpaidOrders() {
        return bottlesMax > 0 || lapsedOrdersMax > 0;
    }
}
