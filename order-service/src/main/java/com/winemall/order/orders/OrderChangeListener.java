package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import java.util.List;

/// Is notified of every change of an order by any instance. Changes may arrive twice and out of
/// order; the version shows which is newer. Calls are sequential.
public interface OrderChangeListener {

    /// This instance has changed and committed the orders.
    void changed(List<Order> orders);

    /// Another instance has changed the order; its new state is in the database.
    void changedOnOtherInstance(OrderId id, CustomerId customer, long version);

    /// Changes may have been missed.
    void resync();
}
