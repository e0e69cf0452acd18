package com.winemall.order.orders.core.rules;

import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.QuietHours;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/// Starts and moves the deadlines to pay and to collect, which pause while the shop is closed or
/// stopped. A deadline is never shortened, because the customer has been notified of it.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record DeadlineRules(Order order, OrderBatch batch) {

    /// A shorter interruption moves a deadline, but is no reason for a customer to give up.
    static final Duration OUTAGE_MIN = Duration.ofMinutes(1);

    private static final Duration DAY = Duration.ofDays(1);

    /// Extends a running deadline by closed days not yet accounted for.
    ///
    /// @return whether the deadline has moved
    public boolean skipClosedDays() {
        return (order.status() == OrderStatus.READY || order.status() == OrderStatus.NOTPAYED)
                && moveForClosedDays();
    }

    /// Like [#skipClosedDays], also while an attempt to pay is in progress.
    boolean moveForClosedDays() {
        boolean isReady = order.status() == OrderStatus.READY;
        var since = Objects.requireNonNull(order.deadline().deadlineCountsFrom());
        var all = batch.closedDays();
        var deadline = current();
        var closed =
                isReady ? all : all.forWindow(Duration.between(order.placement().at(), deadline));
        if (!closed.lastEnd().isAfter(since)) {
            return false;
        }
        order.countDeadlineFrom(closed.lastEnd());
        var later = closed.postpone(deadline, since);
        if (isReady
                || !closed.stopsOfAtLeast(Duration.ZERO)
                        .postpone(deadline, since)
                        .isAfter(deadline)) {
            return moveTo(later);
        }
        if (closed.stopsOfAtLeast(OUTAGE_MIN).postpone(deadline, since).isAfter(deadline)
                && !QuietHours.isLong(Duration.between(batch.now, later))) {
            order.markDelayedByOutage();
        }
        return moveAfterOutage(later);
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
            reschedulePickup(Collections.max(List.of(current(), startTimeToCollect())));
        } else {
            order.setDueAt(current());
        }
    }

    /// Returns the deadline to collect a ready order, and otherwise that to pay.
    Instant current() {
        return order.status() == OrderStatus.READY
                ? pickup().collectBy()
                : Objects.requireNonNull(order.deadline().paymentDueAt());
    }

    /// Like [#moveTo]. The customer gets an email however little the deadline moves.
    boolean moveAfterOutage(Instant later) {
        batch.extendedAfterOutage.add(order.id());
        return moveTo(later);
    }

    /// @return false if the deadline is not earlier than this already
    boolean moveTo(Instant later) {
        if (!later.isAfter(current())) {
            return false;
        }
        if (order.status() == OrderStatus.READY) {
            reschedulePickup(later);
        } else {
            order.extend(later);
            batch.publish(new PaymentExtended(order.id(), order.version(), later));
        }
        return true;
    }

    private void reschedulePickup(Instant later) {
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
