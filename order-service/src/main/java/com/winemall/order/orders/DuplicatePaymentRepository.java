package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import java.time.Instant;
import java.util.List;

/// What the provider has charged for orders that were paid at pick-up or by transfer.
public interface DuplicatePaymentRepository {

    /// Lists those that are not refunded first, and then the newest.
    List<DuplicatePaymentView> list(long offset, int size);

    long count();

    /// A duplicate online charge for an order paid at pick-up or by bank transfer.
    ///
    /// @param orderId the order ID
    /// @param amount the amount charged, in minor units of the shop's currency
    /// @param state the status of the automatic refund. `FAILED` means that staff must refund the
    ///   charge at the provider
    /// @param foundAt when the charge was detected
    record DuplicatePaymentView(OrderId orderId, long amount, State state, Instant foundAt) {}

    enum State {
        REFUNDING,
        /// The provider has accepted the refund, or staff have made it in the provider's dashboard.
        REFUNDED,
        /// The provider cannot refund it, or it is disputed.
        FAILED
    }
}
