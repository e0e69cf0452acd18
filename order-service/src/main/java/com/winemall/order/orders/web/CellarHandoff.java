package com.winemall.order.orders.web;

import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.Order;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Records that orders go to the cellar, before a response takes them there. A list, a slip or a
/// warehouse's system does not learn of a later cancellation in time to stop the parcel.
@Component
public class CellarHandoff {

    private final OrderChangeService orderChanges;

    CellarHandoff(OrderChangeService orderChanges) {
        this.orderChanges = orderChanges;
    }

    /// Returns the orders in their present state, which includes a cancellation that came first.
    public List<Order> send(List<Order> read) {
        var awaiting =
                read.stream()
                        .filter(it -> it.dispatch().awaitsCellar())
                        .map(Order::id)
                        .collect(Collectors.toSet());
        if (awaiting.isEmpty()) {
            return read;
        }
        return orderChanges.changeAndGet(
                awaiting,
                batch -> {
                    awaiting.forEach(id -> batch.get(id).box().sendToCellar());
                    return read.stream()
                            .map(it -> awaiting.contains(it.id()) ? batch.get(it.id()).order() : it)
                            .toList();
                });
    }
}
