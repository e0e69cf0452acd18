package com.winemall.order.orders.core.billing;

import com.winemall.contracts.OrderLine;
import java.util.List;
import java.util.stream.Stream;

/// Units that leave an order.
///
/// @param byCustomer those that leave by the customer's choice; the others are the shop's fault
public record Removal(List<OrderLine> units, List<OrderLine> byCustomer) {

    public Removal asShopsFault() {
        return new Removal(units, List.of());
    }

    Removal plus(Removal other) {
        return new Removal(
                Stream.concat(units.stream(), other.units.stream()).toList(),
                Stream.concat(byCustomer.stream(), other.byCustomer.stream()).toList());
    }
}
