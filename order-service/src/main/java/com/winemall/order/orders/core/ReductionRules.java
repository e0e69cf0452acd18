package com.winemall.order.orders.core;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderLine;
import com.winemall.order.orders.core.ReduceOrder.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Cancels or refunds a part of an order. If nothing is left of an order that was not sent, it is
/// cancelled as a whole.
public record ReductionRules(Order order, OrderBatch batch) {

    private static final String IN_DOUBT =
            "The shop is checking the records of this order. No part of it can be refunded until that is done";

    /// Cancels lines of an order that was not sent. What was paid for them is refunded. If the
    /// customer cancels, the rest has to reach the order's [Thresholds] again.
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
            if (new BoxRules(order, batch).prevents(why)) {
                return notPossible(BoxRules.HAS_ADDED_ORDERS);
            }
            new LockedOrder(order, batch).end(why);
            return new Outcome.Settled(order);
        }
        boolean isPaid = captured() != null;
        if (isPaid && order.isInDoubt()) {
            return notPossible(IN_DOUBT);
        }
        boolean isCustomer = why.reason() == CancelReason.CUSTOMER_REQUEST;
        var withdrawn = withdrawals().announcedAmong(split.removedUnits());
        var amounts = amounts(split, isCustomer ? split.removedUnits() : withdrawn);
        if (!isPaid && amounts.rest().total() < batch.settings.payments().chargeMin()) {
            return notPossible("The rest would cost too little to be paid. Cancel the whole order");
        }
        if (isCustomer && amounts.repricing().shortfall() > 0) {
            return notPossible(
                    "Without its coupon or its free delivery, the rest would cost more than was paid. Keep the order, or cancel all of it");
        }
        withdrawals().refunded(withdrawn, false);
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

    /// Refunds lines, an amount, or both, also after the order was sent. Units that the customer is
    /// giving back are refunded first, so that their receipt does not refund them again.
    public Outcome refund(ReduceOrder wanted) {
        return whyNotRefundable().orElseGet(() -> refundDespiteHold(wanted));
    }

    /// Call it only for an order whose payment is captured.
    Outcome refundDespiteHold(ReduceOrder wanted) {
        var split = Split.of(order.lines(), wanted.lines(), wanted.restock()).orElse(null);
        if (split == null) {
            return tooManyBottles();
        }
        if (wanted.besideWithdrawals() && !split.keeps(withdrawals().announced())) {
            return new Outcome.TooMuch(
                    "The order does not have that many bottles besides those that are being given back");
        }
        var withdrawn =
                wanted.besideWithdrawals()
                        ? List.<OrderLine>of()
                        : withdrawals().announcedAmong(split.removedUnits());
        var worth = amounts(split, withdrawn);
        var amounts =
                wanted.amount() == null
                        ? worth
                        : worth.refunding(wanted.amount(), wanted.amountFor()).orElse(null);
        if (amounts == null) {
            return new Outcome.TooMuch("The amount is more than the price of what it is for");
        }
        long rest = Objects.requireNonNull(captured()).rest();
        if (amounts.refunded() > rest) {
            return new Outcome.TooMuch("At most " + rest + " can be refunded");
        }
        withdrawals().refunded(withdrawn, order.status().hasLeft() && !wanted.restock());
        return !split.removed().isEmpty()
                        && split.isEverything()
                        && order.status().isCancellableAtOnce()
                ? end(split, rest, wanted)
                : reduce(split, amounts, wanted.reason(), wanted.message());
    }

    /// Refunds units that the customer has given back.
    Outcome refundReturned(OrderLine units, Withdrawal.Receipt receipt) {
        var obstacle = whyNotRefundable();
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        var split = Split.of(order.lines(), List.of(units), receipt.restock()).orElse(null);
        if (split == null) {
            return tooManyBottles();
        }
        var worth = amounts(split, split.removedUnits());
        if (receipt.deduction() > worth.refunded()) {
            return new Outcome.TooMuch("At most " + worth.refunded() + " can be deducted");
        }
        var amounts =
                worth.refunding(
                                worth.refunded() - receipt.deduction(),
                                new ReduceOrder.AmountFor.WholeOrder())
                        .orElseThrow();
        return reduce(split, amounts, "withdrawal", receipt.message());
    }

    /// Puts units on sale again that were refunded, and thus written off, before they came back.
    void restock(OrderLine units) {
        var line =
                order.lines().stream()
                        .filter(it -> it.productId().equals(units.productId()))
                        .findAny()
                        .orElseThrow();
        order.setBill(order.bill().with(line.plusWrittenOff(-units.quantity())));
        askForStock(
                new Reduction(
                        new ReductionId(batch.ids.get()),
                        order.id(),
                        order.version(),
                        List.of(line.none()),
                        0,
                        0,
                        0,
                        null,
                        null,
                        batch.now,
                        null,
                        null));
    }

    /// Tells what the customer would pay or get back after cancelling these units, or after giving
    /// them back besides those that were announced before. It changes nothing.
    ///
    /// @return empty if the order does not have these units
    public Optional<Quote> quoteForCustomer(List<OrderLine> lines) {
        return Split.of(order.lines(), withdrawals().announced(), true)
                .map(announced -> amounts(announced, announced.removedUnits()))
                .flatMap(before ->
                        Split.of(before.rest().lines(), lines, true)
                                .map(split ->
                                        ReductionAmounts.of(
                                                before.rest(),
                                                before.thresholds(),
                                                split,
                                                split.removedUnits(),
                                                captured() != null)))
                .map(ReductionAmounts::quote);
    }

    /// Tells what [#refund] would refund for these units. It changes nothing.
    ///
    /// @return empty if the order does not have these units
    public Optional<Quote> quoteForStaff(List<OrderLine> lines, boolean besideWithdrawals) {
        return Split.of(order.lines(), lines, true)
                .map(split ->
                        amounts(
                                        split,
                                        besideWithdrawals
                                                ? List.of()
                                                : withdrawals()
                                                        .announcedAmong(split.removedUnits()))
                                .quote());
    }

    private Optional<Outcome> whyNotRefundable() {
        if (captured() == null) {
            return Optional.of(
                    notPossible(
                            "The order is " + order.status() + " and has no payment to refund"));
        }
        if (order.isInDoubt()) {
            return Optional.of(notPossible(IN_DOUBT));
        }
        return new DisputeRules(order, batch).isOpen()
                ? Optional.of(notPossible("The payment is disputed. Wait for the bank's decision"))
                : Optional.empty();
    }

    private ReductionAmounts amounts(Split split, List<OrderLine> byCustomer) {
        return ReductionAmounts.of(
                order.bill(), order.thresholds(), split, byCustomer, captured() != null);
    }

    private Outcome reduce(
            Split split,
            ReductionAmounts amounts,
            @Nullable String reason,
            @Nullable String message) {
        var payment = captured();
        if (payment != null
                && order.status().hasLeft()
                && amounts.refunded() > 0
                && amounts.refunded() == payment.rest()) {
            order.markRefunded();
        }
        if (!split.removed().isEmpty()) {
            order.handover().markContentsChanged();
        }
        order.setThresholds(amounts.thresholds());
        order.setBill(amounts.rest());
        var reduction = add(split, amounts, reason, message);
        askForStock(reduction);
        return new Outcome.Reduced(order, reduction);
    }

    /// Ends an order that has nothing left to send, and refunds it in full. The order keeps its
    /// lines, and the saga returns their stock.
    private Outcome end(Split split, long rest, ReduceOrder wanted) {
        var lines =
                order.lines().stream()
                        .map(line -> line.plusWrittenOff(wanted.restock() ? 0 : line.quantity()))
                        .toList();
        var amounts =
                new ReductionAmounts(
                        Bill.of(lines, order.bill().deliveryCost()),
                        order.thresholds(),
                        Repricing.NONE,
                        rest,
                        0);
        var reduction =
                batch.reductions.put(
                        add(split, amounts, wanted.reason(), wanted.message())
                                .with(batch.now, null));
        order.setBill(amounts.rest());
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
                amounts.repricing().amount(),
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
            batch.publish(OrderEvents.reduced(order, reduction));
        }
    }

    public void handleDue() {
        for (var reduction : batch.reductions.of(order)) {
            if (reduction.dueAt() != null && !reduction.dueAt().isAfter(batch.now)) {
                askForStock(reduction);
            }
        }
    }

    /// Marks the stock of all reductions up to this version as settled. The event of a reduction
    /// states all that the order has left, so the answer to it also settles earlier reductions.
    void stockSettled(long orderVersion) {
        boolean wasSettled = isStockSettled();
        for (var reduction : batch.reductions.of(order)) {
            if (reduction.orderVersion() <= orderVersion && reduction.stockSettledAt() == null) {
                batch.reductions.put(reduction.with(batch.now, null));
            }
        }
        // The units of an order that has ended meanwhile are counted when its saga ends.
        if (!wasSettled && isStockSettled() && !order.status().isEnded()) {
            batch.partIsBack(order);
        }
    }

    private boolean isStockSettled() {
        return batch.reductions.of(order).stream().allMatch(Reduction::isStockSettled);
    }

    /// Deletes what the customer and staff wrote with the reductions.
    void eraseWords() {
        batch.reductions.of(order).stream()
                .filter(Reduction::hasWords)
                .forEach(it -> batch.reductions.put(it.withoutWords()));
    }

    private WithdrawalRules withdrawals() {
        return new WithdrawalRules(order, batch);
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
