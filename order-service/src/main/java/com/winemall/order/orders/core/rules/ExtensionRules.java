package com.winemall.order.orders.core.rules;

import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.product.ProductCommand.ExtendHold;
import com.winemall.contracts.reply.ExtensionReply;
import com.winemall.contracts.reply.ExtensionReply.HoldExtended;
import com.winemall.contracts.reply.ExtensionReply.HoldNotExtended;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentExtension;
import com.winemall.order.orders.core.pricing.LineItem;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/// Extends the payment deadline. An extension takes effect once product-service has extended the
/// stock hold.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record ExtensionRules(Order order, OrderBatch batch) {

    /// WCAG 2.2.1 requires that a user can extend a time limit at least ten times.
    private static final int EXTENSIONS_MAX = 10;

    /// The stock is held this much longer than the payment deadline. The margin allows for clock
    /// skew, and for committing the stock after the payment.
    static final Duration HOLD_MARGIN = Duration.ofMinutes(1);

    /// @return [Outcome.ReplyPending] if the request is sent to product-service
    public Outcome request() {
        if (order.status() != OrderStatus.NOTPAYED
                || order.isOverdue(batch.now)
                || order.deadline().graceEndsAt() != null
                || order.offlinePayment() != null) {
            return new Outcome.WrongStatus(order);
        }
        if (order.terms().saleId() != null) {
            return new Outcome.OthersWaiting(order);
        }
        var last = batch.extensions.find(order);
        if (last != null && last.granted() >= EXTENSIONS_MAX) {
            return new Outcome.LimitReached(order);
        }
        var later =
                Objects.requireNonNull(order.deadline().paymentDueAt())
                        .plus(batch.settings.timesToPay().paymentWindow());
        requestHoldExtension(
                last == null ? PaymentExtension.first(order.id(), later) : last.next(later), false);
        return new Outcome.ReplyPending(order);
    }

    /// Moves the deadline because the shop has decided so, whatever other orders wait for the wine.
    void grant(Instant later) {
        var last = batch.extensions.find(order);
        requestHoldExtension(
                last == null ? PaymentExtension.first(order.id(), later) : last.replacedBy(later),
                true);
    }

    /// Like [#grant], but resends a pending request that extends at least as far, so that its reply
    /// stays valid.
    void grantAtLeast(Instant later) {
        if (latestDeadline().isBefore(later)) {
            grant(later);
        } else {
            requestHoldExtension(Objects.requireNonNull(batch.extensions.find(order)), true);
        }
    }

    /// Returns the payment deadline, or the later one that product-service has yet to confirm.
    Instant latestDeadline() {
        var last = batch.extensions.find(order);
        return last != null && last.status() == PaymentExtension.Status.REQUESTED
                ? last.paymentDueAt()
                : Objects.requireNonNull(order.deadline().paymentDueAt());
    }

    /// Returns whether product-service has rejected a stock hold until this deadline.
    boolean wasRejected(Instant deadline) {
        var last = batch.extensions.find(order);
        return last != null
                && last.status() == PaymentExtension.Status.REJECTED
                && !last.paymentDueAt().isBefore(deadline);
    }

    private void requestHoldExtension(PaymentExtension extension, boolean despiteBackorders) {
        batch.extensions.put(extension);
        if (order.corrections().isReopened()) {
            // Committed stock does not expire, so product-service has nothing to extend.
            applyReply(
                    new HoldExtended(
                            extension.commandId(),
                            order.id(),
                            extension.paymentDueAt().plus(HOLD_MARGIN)));
            return;
        }
        var lines = order.lines().stream().map(LineItem::toOrderLine).toList();
        batch.commands.add(
                new ExtendHold(
                        extension.commandId(),
                        order.id(),
                        lines,
                        extension.paymentDueAt().plus(HOLD_MARGIN),
                        despiteBackorders));
    }

    /// @return false, with nothing changed, if the reply is stale or the order no longer awaits
    ///   payment
    public boolean applyReply(ExtensionReply reply) {
        var request = batch.extensions.find(order);
        if (request == null) {
            throw new IllegalStateException("no request for more time: " + reply);
        }
        if (!request.awaits(reply.commandId()) || !order.status().awaitsPayment()) {
            return false;
        }
        switch (reply) {
            case HoldExtended(_, _, var heldUntil) -> {
                batch.extensions.put(request.grant());
                boolean isForOfflinePayment = order.offline().awaitsLongerHold();
                order.extend(request.paymentDueAt());
                batch.publish(
                        new PaymentExtended(
                                order.id(), order.version(), request.paymentDueAt(), heldUntil));
                if (isForOfflinePayment && !order.offline().awaitsLongerHold()) {
                    new PaymentRequestRules(order, batch).publishInstructions();
                }
            }
            case HoldNotExtended _ -> {
                batch.extensions.put(request.reject());
                if (request.paymentDueAt().equals(order.deadline().graceEndsAt())) {
                    order.grace().revoke();
                }
                // The new version wakes the HTTP request that is waiting for this reply.
                order.revision().touch();
            }
        }
        return true;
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

        /// product-service has not replied yet. The deadline moves when it grants the request.
        record ReplyPending(Order order) implements Outcome {}
    }
}
