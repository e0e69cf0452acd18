package com.winemall.order.orders.core.order;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An order's time to pay. [GracePeriod] has the rules for a payment that is in progress at its
/// end.
///
/// @param paymentDueAt null until the payment is requested
/// @param notifiedAt when the ballot winner was emailed; null before that, and for other orders
/// @param deadlineCountsFrom closed days from this time on have yet to be added to the deadline to
///   pay or to collect
/// @param isCustomerAtProvider whether the customer left for 3-D Secure or the provider's payment
///   window, and the result is still unknown
/// @param graceEndsAt null until the grace period starts. It is never cleared, which prevents a
///   second one
@RecordBuilder
public record PaymentDeadline(
        @Nullable Instant paymentDueAt,
        @Nullable Instant notifiedAt,
        @Nullable Instant deadlineCountsFrom,
        boolean isCustomerAtProvider,
        @Nullable Instant graceEndsAt)
        implements PaymentDeadlineBuilder.With {

    static final PaymentDeadline NONE = PaymentDeadlineBuilder.builder().build();
}
