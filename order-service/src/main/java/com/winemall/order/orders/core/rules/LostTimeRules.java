package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.QuietHours;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.order.GracePeriod;
import com.winemall.order.orders.core.order.Order;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/// The time to pay counts only while the customer can act (ADR 4). These rules give back what one
/// customer has lost to a refused attempt, a slow saga or a late email. [DeadlineRules] gives back
/// the outages of the whole shop.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record LostTimeRules(Order order, OrderBatch batch) {

    /// A visitor may be able to provoke refusals, and must not hold the bottles for ever with them.
    private static final Duration RETRY_TIME_MAX = Duration.ofHours(1);

    /// An order whose email is delayed for longer stops withholding its bottles.
    private static final Duration EMAIL_DELAY_MAX = Duration.ofDays(3);

    /// Shorter delays are ordinary, and not worth a new deadline.
    private static final Duration DELAY_MIN = Duration.ofSeconds(10);

    /// Returns the deadline that an email can promise if it is sent now.
    public static Instant deadlineToEmail(Order order, OrderSettings settings, Instant now) {
        var dueAt = dueAt(order);
        var later = order.awaitsEmail() ? deadlineAfterEmail(order, settings, now) : dueAt;
        return isClearlyAfter(later, dueAt) ? later : dueAt;
    }

    /// Leaves a customer time to try again after the shop has refused an attempt to pay, or could
    /// not answer it. The attempt must have begun in time.
    void turnedAway() {
        deadlines().moveForClosedDays();
        var payableUntil = order.grace().payableUntil();
        if (payableUntil.isAfter(batch.now.plus(ClosedDays.TIME_TO_RETRY))) {
            return;
        }
        var later = batch.now.plus(GracePeriod.LENGTH);
        var added = Duration.between(Collections.max(List.of(payableUntil, batch.now)), later);
        var total = order.deadline().retryTime().plus(added);
        if (total.compareTo(RETRY_TIME_MAX) <= 0) {
            order.setRetryTime(total);
            deadlines().moveAfterOutage(later);
        }
    }

    /// Starts the window when the order becomes payable, however long ago the saga has started it.
    void becamePayable(OrderCompleted completed) {
        if (completed.unattended() != null && order.deadline().notifiedAt() == null) {
            order.awaitEmail();
            return;
        }
        var placedAt = order.placement().at();
        if (!isClearlyAfter(batch.now, placedAt)) {
            return;
        }
        boolean isUnattended = completed.unattended() != null;
        if (!isUnattended && batch.now.isAfter(placedAt.plus(DeadlineRules.OUTAGE_MIN))) {
            order.markDelayedByOutage();
        }
        var window =
                isUnattended
                        ? batch.settings.unattendedPaymentWindowOf(order)
                        : batch.settings.timesToPay().paymentWindow();
        moveIfClearlyLater(QuietHours.deadline(batch.now, window, batch.settings.law().zone()));
    }

    /// Starts the window of a customer who has learnt of the order by email. Idempotent: only the
    /// first report counts.
    public void customerNotified(Instant at) {
        if (order.deadline().notifiedAt() != null) {
            return;
        }
        if (order.awaitsEmail() && order.status().awaitsPayment()) {
            batch.emailed(order, deadlineToEmail(order, batch.settings, at));
            deadlines().skipClosedDays();
            moveIfClearlyLater(afterClosedDays(at));
        }
        order.markNotified(at);
    }

    /// Keeps an overdue order open while its email is unsent.
    ///
    /// @return whether the deadline has moved
    boolean awaitEmail() {
        return order.awaitsEmail()
                && deadlineAfterEmail(order, batch.settings, batch.now).isAfter(batch.now)
                && deadlines().moveTo(afterClosedDays(batch.now));
    }

    /// Returns why the order ends at its deadline. A customer who never heard of it, or who may
    /// have given up during an outage, is not to blame.
    CancelReason reasonOfExpiry() {
        boolean isOurFault =
                order.awaitsEmail()
                        || (order.deadline().isDelayedByOutage() && order.offlinePayment() == null);
        return isOurFault ? CancelReason.OVERDUE : CancelReason.PAYMENT_TIMEOUT;
    }

    private Instant afterClosedDays(Instant sentAt) {
        return batch.closedDays()
                .forWindow(batch.settings.unattendedPaymentWindowOf(order))
                .postpone(deadlineAfterEmail(order, batch.settings, sentAt), sentAt);
    }

    private static Instant deadlineAfterEmail(Order order, OrderSettings settings, Instant sentAt) {
        var latest =
                Objects.requireNonNull(order.deadline().emailAwaitedSince()).plus(EMAIL_DELAY_MAX);
        return QuietHours.deadline(
                Collections.min(List.of(sentAt, latest)),
                settings.unattendedPaymentWindowOf(order),
                settings.law().zone());
    }

    private void moveIfClearlyLater(Instant later) {
        if (isClearlyAfter(later, dueAt(order))) {
            deadlines().moveTo(later);
        }
    }

    private static boolean isClearlyAfter(Instant time, Instant other) {
        return time.isAfter(other.plus(DELAY_MIN));
    }

    private static Instant dueAt(Order order) {
        return Objects.requireNonNull(order.deadline().paymentDueAt());
    }

    private DeadlineRules deadlines() {
        return new DeadlineRules(order, batch);
    }
}
