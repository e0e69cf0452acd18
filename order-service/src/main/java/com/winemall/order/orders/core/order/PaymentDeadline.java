package com.winemall.order.orders.core.order;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An order's time to pay. [GracePeriod] has the rules for a payment that is in progress at its
/// end.
///
/// @param paymentDueAt null until the payment is requested
/// @param emailAwaitedSince when the order became payable, while its window waits for the email
///   that tells the customer of it; otherwise null
/// @param notifiedAt when that email was sent; null before that, and for other orders
/// @param deadlineCountsFrom closed days from this time on have yet to be added to the deadline to
///   pay or to collect
/// @param isCustomerAtProvider whether the customer left for 3-D Secure or the provider's payment
///   window, and the result is still unknown
/// @param graceEndsAt null until the grace period starts. It is never cleared, which prevents a
///   second one
/// @param extensions how often the customer has extended the deadline
/// @param retryTime the time that was added because the shop turned attempts to pay away
/// @param isDelayedByOutage whether an outage has interrupted the last hour of the window
@RecordBuilder
public record PaymentDeadline(
        @Nullable Instant paymentDueAt,
        @Nullable Instant emailAwaitedSince,
        @Nullable Instant notifiedAt,
        @Nullable Instant deadlineCountsFrom,
        boolean isCustomerAtProvider,
        @Nullable Instant graceEndsAt,
        int extensions,
        Duration retryTime,
        boolean isDelayedByOutage)
        implements PaymentDeadlineBuilder.With {

    static final PaymentDeadline NONE =
            PaymentDeadlineBuilder.builder().retryTime(Duration.ZERO).build();

    /// Returns whether the shop has kept the customer from paying for a while.
    public boolean hasLostTime() {
        return isDelayedByOutage || retryTime.isPositive();
    }
}
