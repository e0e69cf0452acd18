package com.winemall.order.orders.disputes;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/// Passes on what the provider reports about disputes.
@Component
public class DisputeHandler {

    private final DisputeRepository disputes;
    private final OrderChangeService orderChanges;

    DisputeHandler(DisputeRepository disputes, OrderChangeService orderChanges) {
        this.disputes = disputes;
        this.orderChanges = orderChanges;
    }

    /// @param reported the disputes of the order's payment, as the provider has just listed them
    public void update(OrderId order, List<Dispute> reported) {
        if (!reported.isEmpty()) {
            orderChanges.changeAll(
                    Set.of(order), batch -> batch.get(order).disputes().update(reported));
        }
    }

    /// The orders whose disputes are not decided.
    public Set<OrderId> undecided() {
        return disputes.undecided();
    }
}
