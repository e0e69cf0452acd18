package com.winemall.order.orders.core.rules;

import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/// Extends a deadline because the customer or staff ask for it, or because staff have yet to decide
/// about a bank transfer.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record ExtensionRules(Order order, OrderBatch batch) {

    /// WCAG 2.2.1 requires that a user can extend a time limit at least ten times.
    private static final int EXTENSIONS_MAX = 10;

    /// Staff can set a deadline up to this far ahead. The limit catches a mistyped year.
    private static final Duration AHEAD_MAX = Duration.ofDays(90);

    // The bounds of one extension for a bank transfer that awaits a decision.
    private static final Duration TRANSFER_WAIT_MIN = Duration.ofMinutes(1);
    private static final Duration TRANSFER_WAIT_MAX = Duration.ofDays(1);

    /// Gives the customer another payment window, unless others are waiting.
    ///
    /// @param hasBackorders whether a backorder waits for one of the order's wines
    public Outcome request(boolean hasBackorders) {
        if (order.status() != OrderStatus.NOTPAYED
                || order.isOverdue(batch.now)
                || order.deadline().graceEndsAt() != null
                || order.offlinePayment() != null) {
            return new Outcome.WrongStatus(order);
        }
        if (order.terms().saleId() != null || hasBackorders) {
            return new Outcome.OthersWaiting(order);
        }
        if (order.deadline().extensions() >= EXTENSIONS_MAX) {
            return new Outcome.LimitReached(order);
        }
        order.countExtension();
        deadlines().moveTo(deadlines().current().plus(batch.settings.timesToPay().paymentWindow()));
        return new Outcome.Extended(order);
    }

    /// Sets the later deadline that staff have chosen. Other customers who wait for the wine do not
    /// prevent it.
    public Outcome extendTo(Instant later) {
        boolean isPayable = order.status() == OrderStatus.NOTPAYED && !order.isOverdue(batch.now);
        if (!isPayable && order.status() != OrderStatus.READY) {
            return new Outcome.WrongStatus(order);
        }
        var current = deadlines().current();
        var latest = batch.now.plus(AHEAD_MAX);
        if (!later.equals(current) && (later.isBefore(current) || later.isAfter(latest))) {
            return new Outcome.OutOfRange(current, latest);
        }
        deadlines().moveTo(later);
        return new Outcome.Extended(order);
    }

    /// Keeps an overdue order open until staff have decided about the bank transfer that is matched
    /// to it (ADR 105). Each extension doubles the time to pay, but adds at most a day. An order
    /// gets only one extension for transfers that do not cover it.
    ///
    /// @return whether the deadline has moved
    boolean awaitTransferDecision() {
        if (!batch.hasUndecidedTransfer(order)) {
            return false;
        }
        var ledger = Objects.requireNonNull(order.offlinePayment());
        var deadline = deadlines().current();
        var later =
                deadline.plusSeconds(
                        Math.clamp(
                                Duration.between(order.placement().at(), deadline).toSeconds(),
                                TRANSFER_WAIT_MIN.toSeconds(),
                                TRANSFER_WAIT_MAX.toSeconds()));
        if (batch.undecidedAmount(order) < order.offline().amountToCover()) {
            if (ledger.underpaidUntil() != null) {
                return false;
            }
            order.offline().setOfflinePayment(ledger.withUnderpaidUntil(later));
        }
        return deadlines().moveTo(later);
    }

    private DeadlineRules deadlines() {
        return new DeadlineRules(order, batch);
    }

    public sealed interface Outcome {

        record Extended(Order order) implements Outcome {}

        /// There are backorders for the wine, or the order belongs to a limited sale.
        record OthersWaiting(Order order) implements Outcome {}

        record LimitReached(Order order) implements Outcome {}

        /// Staff have chosen a deadline that is not between these two.
        record OutOfRange(Instant earliest, Instant latest) implements Outcome {}

        /// The order cannot be paid or collected now.
        record WrongStatus(Order order) implements Outcome {}
    }
}
