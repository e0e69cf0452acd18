package com.winemall.order.orders.core;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderLine;
import com.winemall.order.orders.core.ReduceOrder.Outcome;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Cancels or refunds a part of an order. If nothing is left of an order that was not sent, it is
/// cancelled as a whole.
public record ReductionRules(Order order, OrderBatch batch) {

    /// Cancels lines of an order that was not sent. What was paid for them is refunded.
    public Outcome cancel(List<OrderLine> lines, Order.Cancellation why) {
        if (wereRemoved(lines) || order.status() == OrderStatus.CANCELLED) {
            return new Outcome.Settled(order);
        }
        if (!order.status().isCancellableAtOnce()) {
            return notPossible("The order is " + order.status());
        }
        if (order.needsStaffFor(why)) {
            return notPossible(LockedOrder.PACKED);
        }
        var split = Split.of(order.lines(), lines, true).orElse(null);
        if (split == null) {
            return tooManyBottles();
        }
        if (split.isEverything()) {
            new LockedOrder(order, batch).end(why);
            return new Outcome.Settled(order);
        }
        if (order.eventId() != null) {
            return notPossible("An order of a sale event can only be cancelled as a whole");
        }
        boolean isPaid = captured() != null;
        var amounts = ReductionAmounts.ofCancellation(order.bill(), split, isPaid);
        if (!isPaid && amounts.rest().total() < batch.settings.payments().chargeMin()) {
            return notPossible("The rest would cost too little to be paid. Cancel the whole order");
        }
        return reduce(split, amounts, why.note(), why.message());
    }

    /// Returns whether all of these lines were removed before. This recognises a repeated request
    /// that has no idempotency key.
    private boolean wereRemoved(List<OrderLine> lines) {
        return lines.stream()
                .allMatch(wanted ->
                        order.lines().stream()
                                .anyMatch(line ->
                                        line.productId().equals(wanted.productId())
                                                && line.quantity() == 0));
    }

    /// Refunds lines, an amount, or both, also after the order was sent.
    public Outcome refund(ReduceOrder wanted) {
        var payment = captured();
        if (payment == null) {
            return notPossible("The order is " + order.status() + " and has no payment to refund");
        }
        if (new DisputeRules(order, batch).isOpen()) {
            return notPossible("The payment is disputed. Wait for the bank's decision");
        }
        var split = Split.of(order.lines(), wanted.lines(), wanted.restock()).orElse(null);
        if (split == null) {
            return tooManyBottles();
        }
        var amounts = ReductionAmounts.ofRefund(order.bill(), split, wanted.amount());
        if (amounts.refunded() > payment.rest()) {
            return new Outcome.TooMuch("At most " + payment.rest() + " can be refunded");
        }
        if (!split.removed().isEmpty() && order.status().isCancellableAtOnce()) {
            if (order.eventId() != null && !(split.isEverything() && wanted.restock())) {
                return notPossible(
                        "Bottles of a sale event can only be refunded all together and with restocking until they are sent");
            }
            if (split.isEverything()) {
                return end(split, payment.rest(), wanted);
            }
        }
        if (order.status().hasLeft()
                && amounts.refunded() > 0
                && amounts.refunded() == payment.rest()) {
            order.markRefunded();
        }
        return reduce(split, amounts, wanted.reason(), wanted.message());
    }

    private Outcome reduce(
            Split split,
            ReductionAmounts amounts,
            @Nullable String reason,
            @Nullable String message) {
        order.setBill(amounts.rest(), batch.now);
        var reduction = add(split, amounts, reason, message);
        askForStock(reduction);
        return new Outcome.Reduced(order, reduction);
    }

    /// Ends an order that has nothing left to send, and refunds it in full. The order keeps its
    /// lines, and the saga returns their stock.
    private Outcome end(Split split, long rest, ReduceOrder wanted) {
        var lines =
                order.lines().stream()
                        .map(line ->
                                wanted.restock()
                                        ? line
                                        : line.with(
                                                line.quantity(),
                                                line.discount(),
                                                line.writtenOff() + line.quantity()))
                        .toList();
        var amounts = new ReductionAmounts(Bill.of(lines, order.bill().deliveryCost()), rest, 0);
        var reduction =
                batch.reductions.put(
                        add(split, amounts, wanted.reason(), wanted.message())
                                .with(batch.now, null));
        order.setBill(amounts.rest(), batch.now);
        // The cancellation has no message for the customer, because the refund carries it.
        new LockedOrder(order, batch)
                .end(new Order.Cancellation(CancelReason.OPERATOR, wanted.reason()));
        return new Outcome.Reduced(order, reduction);
    }

    private Reduction add(
            Split split,
            ReductionAmounts amounts,
            @Nullable String reason,
            @Nullable String message) {
        var id = new ReductionId(batch.ids.get());
        if (amounts.refunded() > 0) {
            var payment = Objects.requireNonNull(captured());
            batch.payments.put(payment.partlyRefunded(amounts.refunded(), batch.now));
            refunds().request(id.value(), amounts.refunded());
        }
        return new Reduction(
                id,
                order.id(),
                order.version(),
                split.removed(),
                amounts.refunded(),
                amounts.retained(),
                reason,
                message,
                batch.now,
                null,
                null);
    }

    /// Publishes the reduction, and schedules a repetition for as long as its stock is not settled.
    private void askForStock(Reduction reduction) {
        boolean isSettled = reduction.isStockSettled();
        batch.reductions.put(
                reduction.with(reduction.stockSettledAt(), isSettled ? null : batch.askAgainAt()));
        if (!isSettled) {
            batch.events.add(OrderEvents.reduced(order, reduction));
        }
    }

    public void handleDue() {
        for (var reduction : batch.reductions.of(order)) {
            if (reduction.dueAt() != null && !reduction.dueAt().isAfter(batch.now)) {
                askForStock(reduction);
                requestMissingRefund(reduction);
            }
        }
    }

    /// Marks the stock of all reductions up to this version as settled. The event of a reduction
    /// states all that the order has left, so the answer to it also settles earlier reductions.
    void stockSettled(long orderVersion) {
        for (var reduction : batch.reductions.of(order)) {
            if (reduction.orderVersion() <= orderVersion && reduction.stockSettledAt() == null) {
                batch.reductions.put(reduction.with(batch.now, null));
                requestMissingRefund(reduction);
            }
        }
    }

    /// Requests the refund of a reduction that has none. During a rolling update, the previous
    /// version of this service stores reductions without their refunds.
    private void requestMissingRefund(Reduction reduction) {
        refunds().request(reduction.id().value(), reduction.amount());
    }

    private RefundRules refunds() {
        return new RefundRules(order, batch);
    }

    private @Nullable Payment captured() {
        var payment = batch.payments.find(order);
        return payment != null && payment.status() == PaymentStatus.CAPTURED ? payment : null;
    }

    private Outcome notPossible(String detail) {
        return new Outcome.NotPossible(order, detail);
    }

    private static Outcome tooManyBottles() {
        return new Outcome.TooMuch("The order does not have that many bottles");
    }
}
