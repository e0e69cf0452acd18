package com.winemall.order.orders.core.rules;

import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.QuietHours;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentExtension;
import com.winemall.order.orders.core.rules.ExtensionRules.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/// Extends payment and pick-up deadlines when the customer cannot use the time, or when staff grant
/// more. A deadline is never shortened, because the customer has been notified of it.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record DeadlineRules(Order order, OrderBatch batch) {

    /// Staff can set a deadline up to this far ahead. The limit catches a mistyped year.
    private static final Duration AHEAD_MAX = Duration.ofDays(90);

    private static final Duration DAY = Duration.ofDays(1);

    /// An email delayed for longer stops withholding the bottles from the next lot.
    private static final Duration EMAIL_DELAY_MAX = Duration.ofDays(3);

    // The bounds of one extension for a bank transfer that awaits a decision.
    private static final Duration TRANSFER_WAIT_MIN = Duration.ofMinutes(1);
    private static final Duration TRANSFER_WAIT_MAX = Duration.ofDays(1);

    /// Records when a ballot winner was emailed. Idempotent: only the first report counts.
    public void winnerNotified(Instant at) {
        if (order.deadline().notifiedAt() == null) {
            order.markNotified(at);
            skipClosedDays();
            extendForWinnerEmail();
        }
    }

    /// Gives a ballot winner the full payment window, starting when the email was sent, or now if
    /// it is still unsent.
    ///
    /// @return whether the deadline moves, which it does when product-service has replied
    boolean extendForWinnerEmail() {
        if (order.terms().origin() != OrderOrigin.BALLOT
                || order.status() != OrderStatus.NOTPAYED
                || order.offlinePayment() != null) {
            return false;
        }
        var window =
                Objects.requireNonNullElse(
                        order.terms().unattendedPaymentWindow(),
                        batch.settings.timesToPay().unattendedPaymentWindow());
        var from =
                Collections.min(
                        List.of(
                                Objects.requireNonNullElse(
                                        order.deadline().notifiedAt(), batch.now),
                                order.placement().at().plus(EMAIL_DELAY_MAX)));
        var end = QuietHours.deadline(from, window, batch.settings.law().zone());
        var later = batch.closedDays().forWindow(window).postpone(end, from);
        boolean moves =
                later.isAfter(batch.now)
                        && later.isAfter(Objects.requireNonNull(order.deadline().paymentDueAt()));
        if (moves) {
            new ExtensionRules(order, batch).grantAtLeast(later);
        }
        return moves;
    }

    /// Keeps an overdue order open until staff have decided about the bank transfer that is matched
    /// to it (ADR 105). Each extension doubles the time to pay, but adds at most a day. An order
    /// gets only one extension for transfers that do not cover it.
    ///
    /// @return whether the deadline moves, which it does when product-service has replied; false
    ///   also if the stock is no longer held
    boolean awaitTransferDecision() {
        var ledger = order.offlinePayment();
        if (ledger == null) {
            return false;
        }
        var extensions = new ExtensionRules(order, batch);
        // Staff may have recorded the transfer while the reply was in flight.
        if (order.offline().isCovered() && extensions.latestDeadline().isAfter(batch.now)) {
            extensions.grantAtLeast(extensions.latestDeadline());
            return true;
        }
        var deadline = Objects.requireNonNull(order.deadline().paymentDueAt());
        var later =
                deadline.plusSeconds(
                        Math.clamp(
                                Duration.between(order.placement().at(), deadline).toSeconds(),
                                TRANSFER_WAIT_MIN.toSeconds(),
                                TRANSFER_WAIT_MAX.toSeconds()));
        if (!batch.hasUndecidedTransfer(order) || extensions.wasRejected(later)) {
            return false;
        }
        if (batch.undecidedAmount(order) < order.offline().amountToCover()) {
            var granted = ledger.underpaidUntil();
            if (granted == null) {
                order.offline().setOfflinePayment(ledger.withUnderpaidUntil(later));
            } else if (!granted.isAfter(deadline)) {
                return false;
            }
        }
        extensions.grantAtLeast(later);
        return true;
    }

    /// Extends the deadline by closed days not yet accounted for.
    ///
    /// @return whether the deadline moves; that of a payment does so when product-service has
    ///   replied
    public boolean skipClosedDays() {
        boolean isReady = order.status() == OrderStatus.READY;
        if (!isReady && order.status() != OrderStatus.NOTPAYED) {
            return false;
        }
        var since = Objects.requireNonNull(order.deadline().deadlineCountsFrom());
        var all = batch.closedDays();
        if (!all.lastEnd().isAfter(since)) {
            return false;
        }
        var deadline = deadline();
        var closed =
                isReady ? all : all.forWindow(Duration.between(order.placement().at(), deadline));
        if (!closed.lastEnd().isAfter(since)) {
            return false;
        }
        order.countDeadlineFrom(closed.lastEnd());
        var later = closed.postpone(deadline, since);
        boolean moves = later.isAfter(deadline);
        if (moves) {
            moveTo(later);
        }
        return moves;
    }

    /// Resends an unanswered extension after a stop, because product-service may return later than
    /// this service.
    ///
    /// @return whether the deadline moves, which it does when product-service has replied
    boolean awaitExtensionAfterStop() {
        boolean moves = lacksExtensionAfterStop() && deadline().isAfter(batch.now);
        if (moves) {
            new ExtensionRules(order, batch).grantAtLeast(deadline());
        }
        return moves;
    }

    /// Returns whether the order has met a stop, and its stock is not held for the time that the
    /// customer is owed. Its expiry is then the shop's failure.
    boolean lacksExtensionAfterStop() {
        if (!batch.closedDays().hasStopAfter(order.placement().at())) {
            return false;
        }
        var last = batch.extensions.find(order);
        return last != null && last.status() != PaymentExtension.Status.GRANTED;
    }

    /// Sets the later deadline that staff have chosen. Other customers who wait for the wine do not
    /// prevent it.
    ///
    /// @return [Outcome.ReplyPending] if a request is sent to product-service
    public Outcome extendTo(Instant later) {
        boolean isReady = order.status() == OrderStatus.READY;
        if (!isReady && (order.status() != OrderStatus.NOTPAYED || order.isOverdue(batch.now))) {
            return new Outcome.WrongStatus(order);
        }
        var currentDeadline = isReady ? deadline() : order.deadline().paymentDueAt();
        if (later.equals(currentDeadline)) {
            return new Outcome.Extended(order);
        }
        var latest = batch.now.plus(AHEAD_MAX);
        if (later.isBefore(deadline()) || later.isAfter(latest)) {
            return new Outcome.OutOfRange(deadline(), latest);
        }
        moveTo(later);
        return isReady || order.corrections().isReopened()
                ? new Outcome.Extended(order)
                : new Outcome.ReplyPending(order);
    }

    /// Returns how long a payment window lasts that starts now. A transfer's window runs only on
    /// banking days, and has one more of them in which staff record the money. A window of less
    /// than a day is meant for instant transfers.
    Duration windowFor(PaymentMethod method, Duration within) {
        if (method != PaymentMethod.TRANSFER || within.compareTo(DAY) < 0) {
            return within;
        }
        var law = batch.settings.law();
        var start = LocalDateTime.ofInstant(batch.now, law.zone());
        var end = start.plus(within).plus(DAY);
        for (var day = start.toLocalDate();
                day.atStartOfDay().isBefore(end);
                day = day.plusDays(1)) {
            if (!batch.publicHolidays.isWorkingDay(law.country(), day)) {
                var from = Collections.max(List.of(start, day.atStartOfDay()));
                end = end.plus(Duration.between(from, day.plusDays(1).atStartOfDay()));
            }
        }
        return Duration.between(batch.now, end.atZone(law.zone()).toInstant());
    }

    /// Starts the payment window and returns its deadline.
    Instant startTimeToPay(Duration within) {
        // The present deadline may be the later one, and must not lose its closed days.
        skipClosedDays();
        return startUntil(QuietHours.deadline(batch.now, within, batch.settings.law().zone()))
                .truncatedTo(ChronoUnit.SECONDS);
    }

    /// Starts the pick-up window and returns its deadline.
    Instant startTimeToCollect() {
        return startUntil(batch.now.plus(batch.settings.fulfilment().collectWithin()));
    }

    /// Starts a window with this nominal end, and returns its deadline adjusted for closed days.
    Instant startUntil(Instant end) {
        var closed = batch.closedDays();
        order.countDeadlineFrom(Collections.max(List.of(batch.now, closed.lastEnd())));
        return closed.postpone(end, batch.now);
    }

    /// Returns whether pick-up is temporarily blocked. The pick-up window does not expire
    /// meanwhile.
    boolean isSuspended() {
        return order.hold() == FulfilmentHold.DISPUTE
                || order.hold() == FulfilmentHold.REVIEW
                || order.hold() == FulfilmentHold.BLOCKED_MAILBOX
                || order.hold() == FulfilmentHold.SHORT
                || order.hold() == FulfilmentHold.WITHDRAWAL
                || order.hold() == FulfilmentHold.IN_DOUBT;
    }

    /// Applies a change that may start or end a hold. If pick-up becomes possible again, the
    /// pick-up window restarts.
    void changeHold(Runnable change) {
        boolean wasSuspended = isSuspended();
        change.run();
        if (order.status() != OrderStatus.READY || !wasSuspended || isSuspended()) {
            return;
        }
        if (order.hold() == null) {
            moveTo(Collections.max(List.of(deadline(), startTimeToCollect())));
        } else {
            order.setDueAt(deadline());
        }
    }

    private Instant deadline() {
        return order.status() == OrderStatus.READY
                ? pickup().collectBy()
                : new ExtensionRules(order, batch).latestDeadline();
    }

    private void moveTo(Instant later) {
        if (order.status() != OrderStatus.READY) {
            new ExtensionRules(order, batch).grant(later);
            return;
        }
        order.dispatch().makeReady(pickup().until(later));
        // A store that was removed from the settings has no name or hours for the email.
        batch.settings
                .fulfilment()
                .store(pickup().storeId())
                .ifPresent(store -> batch.publish(OrderEvents.ready(order, store, true)));
    }

    private Pickup pickup() {
        return Objects.requireNonNull(order.handover().pickup());
    }
}
