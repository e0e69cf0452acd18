package com.winemall.order.orders.payments;

import com.winemall.contracts.reply.CustomerNotified;
import com.winemall.order.orders.OrderChangeService;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Starts the payment windows of customers who have learnt of their orders by email.
@Component
public class CustomerNotifiedHandler {

    private final OrderChangeService orderChanges;

    CustomerNotifiedHandler(OrderChangeService orderChanges) {
        this.orderChanges = orderChanges;
    }

    public void handle(List<CustomerNotified> reports) {
        var ids = reports.stream().map(CustomerNotified::orderId).collect(Collectors.toSet());
        orderChanges.changeAll(
                ids,
                batch ->
                        reports.forEach(it ->
                                batch.get(it.orderId()).lostTime().customerNotified(it.at())));
    }
}
