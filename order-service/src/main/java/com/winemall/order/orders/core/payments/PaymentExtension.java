package com.winemall.order.orders.core.payments;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;

/// An order's latest payment extension request.
///
/// @param number the request's sequence number, starting at 1
/// @param granted how many requests of this order were granted
/// @param paymentDueAt the requested deadline
@RecordBuilder
public record PaymentExtension(
        OrderId orderId, int number, int granted, Status status, Instant paymentDueAt)
        implements PaymentExtensionBuilder.With {

    public static PaymentExtension first(OrderId orderId, Instant paymentDueAt) {
        return new PaymentExtension(orderId, 1, 0, Status.REQUESTED, paymentDueAt);
    }

    /// Returns the next request. A pending one is retried under the same number, so that a late
    /// reply stays valid.
    public PaymentExtension next(Instant dueAt) {
        return status == Status.REQUESTED ? this : replacedBy(dueAt);
    }

    /// Returns the next request, whether or not this one has a reply.
    public PaymentExtension replacedBy(Instant dueAt) {
        return new PaymentExtension(orderId, number + 1, granted, Status.REQUESTED, dueAt);
    }

    public CommandId commandId() {
        return new CommandId(orderId + "/extension/" + number);
    }

    public boolean awaits(CommandId replyId) {
        return status == Status.REQUESTED && commandId().equals(replyId);
    }

    public PaymentExtension grant() {
        return with().granted(granted + 1).status(Status.GRANTED).build();
    }

    public PaymentExtension reject() {
        return withStatus(Status.REJECTED);
    }

    public enum Status {
        REQUESTED,
        GRANTED,
        REJECTED
    }
}
