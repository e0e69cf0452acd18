package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;

/// What the provider has charged for orders that were paid at pick-up or by transfer.
public interface SecondPayments {

    /// Lists those that are not refunded first, and then the newest.
    List<Listed> list(long offset, int size);

    long count();

    /// @param amount in minor units
    @Schema(name = "SecondPayment")
    record Listed(OrderId orderId, long amount, State state, Instant foundAt) {}

    enum State {
        REFUNDING,
        /// The provider has accepted the refund, or staff have made it in the provider's dashboard.
        REFUNDED,
        /// The provider cannot refund it, or it is disputed.
        FAILED
    }
}
