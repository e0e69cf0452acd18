package com.winemall.order.orders.withdrawals;

import com.winemall.contracts.OrderId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A withdrawal that was submitted through the public form. Its sender is not authenticated.
///
/// @param id the statement ID
/// @param receivedAt when the statement was received, which decides whether it is in time
/// @param name the name, as entered
/// @param orderNumber the order number or a description of the order, as entered
/// @param email the email address, as entered
/// @param locale the sender's language
/// @param status `OPEN` awaits staff, `ACCEPTED` has returns for the whole order, and `CLOSED` was
///   settled by staff in another way
/// @param orderId the order; absent until the number and the address match, or staff accept it
/// @param settledAt when the statement was accepted or closed
/// @param bulk whether its network had already sent 20 other statements that day
@RecordBuilder
record WithdrawalStatement(
        UUID id,
        Instant receivedAt,
        String name,
        String orderNumber,
        String email,
        String locale,
        Status status,
        @Nullable OrderId orderId,
        @Nullable Instant settledAt,
        boolean bulk)
        implements WithdrawalStatementBuilder.With {

    WithdrawalStatement accepted(OrderId order, Instant now) {
        return with().status(Status.ACCEPTED).orderId(order).settledAt(now).build();
    }

    WithdrawalStatement closed(Instant now) {
        return with().status(Status.CLOSED).settledAt(now).build();
    }

    enum Status {
        OPEN,
        ACCEPTED,
        CLOSED
    }
}
