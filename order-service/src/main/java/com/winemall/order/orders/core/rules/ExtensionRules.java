package com.winemall.order.orders.core.rules;

import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.actions.Refusal;
import com.winemall.order.orders.core.order.Order;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/// Extends a deadline because the customer or staff ask for it, or because staff have yet to decide
/// about a bank transfer.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record ExtensionRules(Order order, OrderBatch batch) {

    /// Staff can set a deadline up to this far ahead. The limit catches a mistyped year.
    private static final Duration AHEAD_MAX = Duration.ofDays(90);

    // The bounds of one extension for a bank transfer that awaits a decision.
    private static final Duration TRANSFER_WAIT_MIN = Duration.ofMinutes(1);
    private static final Duration TRANSFER_WAIT_MAX = Duration.ofDays(1);

    /// Gives the customer another payment window, unless others are waiting.
    ///
    /// @param hasBackorders whether a backorder waits for one of the order's wines
    public Outcome request(boolean hasBackorders) {
        var actions = batch.customerActions(order);
        var refusal = actions.refusalOf(OrderAction.EXTEND_PAYMENT);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        if (hasBackorders) {
            return new Outcome.Refused(
                    actions.refusal(OrderAction.EXTEND_PAYMENT, Obstacle.OTHERS_WAITING));
        }
        order.countExtension();
        deadlines().moveTo(deadlines().current().plus(batch.settings.timesToPay().paymentWindow()));
        return new Outcome.Extended(order);
    }

    /// Sets the later deadline that staff have chosen. Other customers who wait for the wine do not
    /// prevent it.
    public Outcome extendTo(Instant later) {
        var refusal = batch.staffActions(order).refusalOf(OrderAction.EXTEND_DEADLINE);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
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

        record Refused(Refusal refusal) implements Outcome {}

        /// Staff have chosen a deadline that is not between these two.
        record OutOfRange(Instant earliest, Instant latest) implements Outcome {}
    }
}
