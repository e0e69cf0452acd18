package com.winemall.order.orders.web;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.starter.web.Caller;
import java.util.UUID;

/// Reads an order for a request. An order that the caller may not see gets `ORDER_NOT_FOUND`, like
/// one that does not exist, so the response does not reveal which ids exist.
public final class OrderAccess {

    private OrderAccess() {}

    /// Returns the order if the caller is its customer.
    public static Order asCustomer(OrderRepository orders, Caller caller, UUID id) {
        return orders.find(new OrderId(id))
                .filter(order -> order.customerId().equals(caller.id()))
                .orElseThrow(() -> OrderProblem.notFound(id));
    }

    /// Returns the order if the caller is its customer or a member of staff.
    public static Order asCustomerOrStaff(OrderRepository orders, Caller caller, UUID id) {
        return orders.find(new OrderId(id))
                .filter(order -> caller.isStaff() || order.customerId().equals(caller.id()))
                .orElseThrow(() -> OrderProblem.notFound(id));
    }
}
