package com.winemall.simulation;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.core.order.Order;
import java.util.UUID;
import java.util.stream.Stream;

/// The customers of the [SimulatedShop].
enum Customer {
    KIM("Kim"),
    LEE("Lee"),
    /// Also stands for a guest who typed Kim's email address.
    PARK("Park");

    private final String label;

    Customer(String label) {

        this.label = label;
    }

    CustomerId id() {
        return new CustomerId(new UUID(2, label.hashCode()));
    }

    static Customer of(Order order) {
        return Stream.of(values())
                .filter(it -> it.id().equals(order.customerId()))
                .findAny()
                .orElseThrow();
    }

    @Override
    public String toString() {
        return label;
    }
}
