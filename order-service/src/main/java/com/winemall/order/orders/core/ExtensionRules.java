package com.winemall.order.orders.core;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.product.ProductCommand.ExtendHold;
import com.winemall.contracts.reply.ExtensionReply;
import com.winemall.contracts.reply.ExtensionReply.HoldExtended;
import com.winemall.contracts.reply.ExtensionReply.HoldNotExtended;
import java.time.Duration;
import java.util.Objects;

/// Gives a customer more time to pay. The deadline moves once product-service holds the stock for
/// longer.
public record ExtensionRules(Order order, OrderBatch batch) {

    /// WCAG 2.2.1 asks for ten at least.
    private static final int EXTENSIONS_MAX = 10;

    /// From the payment deadline to the end of the hold: for clock skew, and for committing the
    /// stock after the payment.
    private static final Duration HOLD_MARGIN = Duration.ofMinutes(1);

    /// @return [Outcome.Unanswered] if product-service is asked
    public Outcome request() {
        if (order.status() != OrderStatus.NOTPAYED || order.isOverdue(batch.now)) {
            return new Outcome.WrongStatus(order);
        }
        if (order.eventId() != null) {
            return new Outcome.OthersWait(order);
        }
        var last = batch.extensions.find(order);
        if (last != null && last.granted() >= EXTENSIONS_MAX) {
            return new Outcome.LimitReached(order);
        }
        var later =
                Objects.requireNonNull(order.paymentDueAt())
                        .plus(batch.settings.times().paymentWindow());
        var extension =
                batch.extensions.put(
                        last == null
                                ? PaymentExtension.first(order.id(), later)
                                : last.next(later));
        var lines =
                order.lines().stream()
                        .map(line -> new OrderLine(line.productId(), line.quantity()))
                        .toList();
        batch.commands.add(
                new ExtendHold(
                        extension.commandId(),
                        order.id(),
                        lines,
                        extension.paymentDueAt().plus(HOLD_MARGIN)));
        return new Outcome.Unanswered(order);
    }

    /// @return false if the reply is to another than the last request, or the order awaits no
    ///   payment any more; nothing has changed then
    public boolean answered(ExtensionReply reply) {
        var request = batch.extensions.find(order);
        if (request == null) {
            throw new IllegalStateException("no request for more time: " + reply);
        }
        if (!request.awaits(reply.commandId()) || !order.awaitsPayment()) {
            return false;
        }
        switch (reply) {
            case HoldExtended(_, _, var heldUntil) -> {
                batch.extensions.put(request.grant());
                order.extend(request.paymentDueAt(), batch.now);
                batch.events.add(
                        new PaymentExtended(
                                order.id(), order.version(), request.paymentDueAt(), heldUntil));
            }
            case HoldNotExtended _ -> {
                batch.extensions.put(request.refuse());
                // The request waits for a version.
                order.nextVersion(batch.now);
            }
        }
        return true;
    }

    public sealed interface Outcome {

        record Extended(Order order) implements Outcome {}

        /// Other orders are queued for the wine, or it is sold in a sale event.
        record OthersWait(Order order) implements Outcome {}

        record LimitReached(Order order) implements Outcome {}

        /// The order cannot be paid now.
        record WrongStatus(Order order) implements Outcome {}

        /// product-service has not answered. The deadline moves when it does.
        record Unanswered(Order order) implements Outcome {}
    }
}
