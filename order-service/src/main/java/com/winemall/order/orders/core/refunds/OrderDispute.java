package com.winemall.order.orders.core.refunds;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A dispute of an order's payment.
///
/// @param decidedBy the member of staff who recorded the decision; null if the provider reported it
public record OrderDispute(OrderId orderId, Dispute dispute, @Nullable String decidedBy) {

    public boolean isLost() {
        return dispute.status() == DisputeStatus.LOST;
    }

    public Object key() {
        return List.of(orderId, dispute.id());
    }
}
