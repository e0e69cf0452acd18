package com.winemall.order.orders.core.rules;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.WithdrawalReason;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.AdjustOrder.Outcome;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.billing.AdjustmentId;
import com.winemall.order.orders.core.billing.BillChange;
import com.winemall.order.orders.core.billing.Quote;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.pricing.LineSplit;
import com.winemall.order.orders.core.refunds.Withdrawal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The rules for partial cancellations and refunds. An unshipped order with nothing left is
/// cancelled entirely.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record AdjustmentRules(Order order, OrderBatch batch) {

    private static final String IN_DOUBT =
            "The shop is checking the records of this order. No part of it can be refunded until that is done";

    /// Cancels and refunds lines of an unshipped order. If the customer cancels, the minimums for
    /// the offer, the coupon and free delivery are rechecked against the remainder.
    public Outcome cancel(List<OrderLine> lines, Order.Cancellation why) {
        if (wereRemoved(lines) || order.status() == OrderStatus.CANCELLED) {
            return new Outcome.Settled(order);
        }
        if (!order.status().isCancellableAtOnce()) {
            return notPossible("The order is " + order.status());
        }
        if (order.needsStaffFor(why)) {
            return notPossible(OrderCancellationRules.PACKED);
        }
        var split = LineSplit.of(order.lines(), lines).orElse(null);
        if (split == null) {
            return tooManyBottles();
        }
        if (split.isEverything()) {
            if (new BoxRules(order, batch).prevents(why)) {
                return notPossible(BoxRules.HAS_ADDED_ORDERS);
            }
            new OrderCancellationRules(order, batch).end(why);
            return new Outcome.Settled(order);
        }
        boolean isPaid = captured() != null;
        if (isPaid && order.isInDoubt()) {
            return notPossible(IN_DOUBT);
        }
        boolean isCustomer = why.reason() == CancelReason.CUSTOMER_REQUEST;
        if (isCustomer
                && Bottles.sum(split.rest(), LineItem::bottles).count()
                        < order.billing().bottlesToKeep()) {
            return notPossible(
                    "The offer has a minimum. Keep at least %d bottles, or cancel the whole order"
                            .formatted(order.billing().bottlesToKeep()));
        }
        var withdrawn = withdrawals().announcedAmong(split.removedUnits());
        var difference =
                without(split, withdrawn, isCustomer ? WithdrawalReason.CHANGED_MIND : null);
        if (!isPaid && difference.billAfter().total() < batch.settings.payments().chargeMin()) {
            return notPossible("The rest would cost too little to be paid. Cancel the whole order");
        }
        if (isCustomer && difference.quote().shortfall() > 0) {
            return notPossible(
                    "Without its coupon or its free delivery, the rest would cost more than was paid. Keep the order, or cancel all of it");
        }
        withdrawals().refunded(withdrawn, null, false);
        return reduce(split, true, difference, why.note(), why.message());
    }

    /// Returns whether all these lines are already removed, which detects a retry that has no
    /// idempotency key.
    private boolean wereRemoved(List<OrderLine> lines) {
        return lines.stream()
                .allMatch(wanted ->
                        order.lines().stream()
                                .anyMatch(line ->
                                        line.productId().equals(wanted.productId())
                                                && line.quantity() == 0));
    }

    /// Refunds lines, an amount or both, even after shipping. Units with an open return are
    /// refunded first, so that receiving them does not cause a double refund.
    public Outcome refund(AdjustOrder wanted) {
        return whyNotRefundable().orElseGet(() -> refundDespiteHold(wanted));
    }

    /// Call it only for an order whose payment is captured.
    Outcome refundDespiteHold(AdjustOrder wanted) {
        var split = LineSplit.of(order.lines(), wanted.lines()).orElse(null);
        if (split == null) {
            return tooManyBottles();
        }
        if (wanted.besideWithdrawals() && !split.keeps(withdrawals().announced())) {
            return new Outcome.TooMuch(
                    "The order does not have that many bottles besides those that are being returned");
        }
        long rest = Objects.requireNonNull(captured()).rest();
        if (wanted.amount() != null && wanted.amount() > rest) {
            return new Outcome.TooMuch("At most " + rest + " can be refunded");
        }
        var withdrawn = withdrawn(split, wanted.besideWithdrawals());
        var difference = asStaffWant(split, withdrawn, wanted).orElse(null);
        if (difference == null) {
            return new Outcome.TooMuch("The amount is more than the price of what it is for");
        }
        withdrawals()
                .refunded(
                        withdrawn,
                        wanted.withdrawalReason(),
                        order.status().hasLeft() && !wanted.restock());
        return endsWith(split)
                ? end(split, rest, wanted)
                : reduce(split, wanted.restock(), difference, wanted.reason(), wanted.message());
    }

    /// If staff refund units in full, the shop takes the return upon itself. The rest then keeps
    /// its terms, and the coupon stays used.
    private Optional<BillChange> asStaffWant(
            LineSplit split, List<Withdrawal> withdrawn, AdjustOrder wanted) {
        var worth = without(split, withdrawn, wanted.withdrawalReason());
        var amount = wanted.amount();
        if (amount == null) {
            return Optional.of(worth);
        }
        var inFull =
                BillChange.without(worth.before(), order.id(), split.removedUnits(), List.of());
        boolean isInFull = worth.refund() < inFull.refund() && inFull.refund() <= amount;
        return (isInFull ? inFull : worth).refunding(amount, wanted.amountFor());
    }

    /// Refunds units that the customer has returned.
    Outcome refundReturned(OrderLine units, WithdrawalReason reason, Withdrawal.Receipt receipt) {
        var obstacle = whyNotRefundable();
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        var split = LineSplit.of(order.lines(), List.of(units)).orElse(null);
        if (split == null) {
            return tooManyBottles();
        }
        var worth = without(split, List.of(), reason);
        if (receipt.deduction() > worth.refund()) {
            return new Outcome.TooMuch("At most " + worth.refund() + " can be deducted");
        }
        var difference =
                worth.refunding(worth.refund() - receipt.deduction(), new AmountFor.WholeOrder())
                        .orElseThrow();
        return reduce(split, receipt.restock(), difference, "withdrawal", receipt.message());
    }

    /// Restocks units that were refunded, and therefore written off, before they arrived.
    void restock(OrderLine units) {
        var line = order.bill().lineOf(units.productId());
        order.setBill(order.bill().with(line.plusWrittenOff(-units.quantity())));
        askForStock(
                Adjustment.restocking(new AdjustmentId(batch.ids.get()), order, line, batch.now));
    }

    /// Previews what the customer would pay or be refunded after cancelling these units, or
    /// returning them in addition to any open returns. Has no side effects.
    ///
    /// @return empty if the order does not have these units
    public Optional<Quote> quoteForCustomer(List<OrderLine> lines, WithdrawalReason reason) {
        var announced = withdrawals().announced();
        // Bottles that are still in the shop can only be cancelled, which is the customer's choice.
        var byCustomer =
                reason.isShopsFault() && order.status().hasLeft() ? List.<OrderLine>of() : lines;
        return LineSplit.of(order.lines(), lines)
                .filter(it -> it.keeps(announced))
                .map(_ ->
                        BillChange.without(
                                billing().box(),
                                order.id(),
                                announced,
                                givenUp(withdrawals().requested())))
                .map(it -> BillChange.without(it.after(), order.id(), lines, byCustomer).quote());
    }

    /// Previews what [#refund] would refund for these units. Has no side effects.
    ///
    /// @return empty if the order does not have these units
    public Optional<Quote> quoteForStaff(
            List<OrderLine> lines, boolean besideWithdrawals, @Nullable WithdrawalReason reason) {
        var payment = captured();
        return LineSplit.of(order.lines(), lines)
                .map(it ->
                        payment != null && endsWith(it)
                                ? ending(
                                        it, payment.rest(), reason == WithdrawalReason.CHANGED_MIND)
                                : without(it, withdrawn(it, besideWithdrawals), reason))
                .map(BillChange::quote);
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

    private List<Withdrawal> withdrawn(LineSplit split, boolean besideWithdrawals) {
        return besideWithdrawals ? List.of() : withdrawals().announcedAmong(split.removedUnits());
    }

    /// @param reason the return reason, as in [AdjustOrder#withdrawalReason]
    private BillChange without(
            LineSplit split, List<Withdrawal> withdrawn, @Nullable WithdrawalReason reason) {
        var units = split.removedUnits();
        var byCustomer = givenUp(withdrawn);
        if (reason != null) {
            byCustomer = reason.isShopsFault() ? List.of() : units;
        }
        return BillChange.without(billing().box(), order.id(), units, byCustomer);
    }

    private static List<OrderLine> givenUp(List<Withdrawal> withdrawn) {
        return withdrawn.stream()
                .filter(it -> !it.reason().isShopsFault())
                .map(Withdrawal::units)
                .toList();
    }

    private Outcome reduce(
            LineSplit split,
            boolean restock,
            BillChange difference,
            @Nullable String reason,
            @Nullable String message) {
        if (!split.removed().isEmpty()) {
            order.handover().markContentsChanged();
        }
        billing().settleOthers(difference.before(), difference.after());
        billing().store(difference.after().member(order.id()));
        if (!restock) {
            writeOff(split);
        }
        var adjustment = billing().refund(difference, split.removed()).withNotes(reason, message);
        askForStock(adjustment);
        return new Outcome.Adjusted(order, adjustment);
    }

    /// An order that ends is refunded in full. Only if that is its customer's request does it go on
    /// paying the delivery that the rest of its box needs.
    private BillChange ending(LineSplit split, long rest, boolean isCustomersChoice) {
        var worth =
                without(split, List.of(), isCustomersChoice ? WithdrawalReason.CHANGED_MIND : null);
        long forBox = isCustomersChoice ? worth.billAfter().total() : 0;
        return worth.refunding(rest - forBox, new AmountFor.WholeOrder()).orElseThrow();
    }

    private boolean endsWith(LineSplit split) {
        return !split.removed().isEmpty()
                && split.isEverything()
                && order.status().isCancellableAtOnce();
    }

    /// Ends an order that has nothing left to send. It keeps its lines, and the saga returns their
    /// stock.
    private Outcome end(LineSplit split, long rest, AdjustOrder wanted) {
        boolean isCustomersChoice =
                wanted.withdrawalReason() == WithdrawalReason.CHANGED_MIND
                        && (wanted.amount() == null || wanted.amount() < rest);
        var difference = ending(split, rest, isCustomersChoice);
        var adjustment =
                batch.adjustments.put(
                        billing()
                                .refund(difference, split.removed())
                                .withNotes(wanted.reason(), wanted.message())
                                .with(batch.now, null));
        if (!wanted.restock()) {
            writeOff(split);
        }
        // The cancellation has no message for the customer, because the refund carries it.
        new OrderCancellationRules(order, batch)
                .end(
                        new Order.Cancellation(CancelReason.OPERATOR, wanted.reason()),
                        isCustomersChoice);
        return new Outcome.Adjusted(order, adjustment);
    }

    private void writeOff(LineSplit split) {
        for (var units : split.removed()) {
            var line = order.bill().lineOf(units.productId());
            order.setBill(order.bill().with(line.plusWrittenOff(units.quantity())));
        }
    }

    /// Publishes the adjustment, and schedules a retry until its stock is settled.
    private void askForStock(Adjustment adjustment) {
        boolean isSettled = adjustment.isStockSettled();
        batch.adjustments.put(
                adjustment.with(
                        adjustment.stockSettledAt(), isSettled ? null : batch.askAgainAt()));
        if (!isSettled) {
            batch.publish(OrderEvents.adjusted(order, adjustment));
        }
    }

    public void handleDue() {
        for (var adjustment : batch.adjustments.of(order)) {
            if (adjustment.dueAt() != null && !adjustment.dueAt().isAfter(batch.now)) {
                askForStock(adjustment);
            }
        }
    }

    /// Settles the stock of all adjustments up to this version. Each event states the order's full
    /// remaining quantities, so its reply is a cumulative acknowledgement.
    void stockSettled(long orderVersion) {
        boolean wasSettled = isStockSettled();
        for (var adjustment : batch.adjustments.of(order)) {
            if (adjustment.orderVersion() <= orderVersion && adjustment.stockSettledAt() == null) {
                batch.adjustments.put(adjustment.with(batch.now, null));
            }
        }
        // The units of an order that has ended meanwhile are counted when its saga ends.
        if (!wasSettled && isStockSettled() && !order.status().isEnded()) {
            batch.partIsBack(order);
        }
    }

    private boolean isStockSettled() {
        return batch.adjustments.of(order).stream().allMatch(Adjustment::isStockSettled);
    }

    /// Deletes what the customer and staff wrote with the adjustments.
    void eraseNotes() {
        batch.adjustments.of(order).stream()
                .filter(Adjustment::hasNotes)
                .forEach(it -> batch.adjustments.put(it.withoutNotes()));
    }

    private WithdrawalRules withdrawals() {
        return new WithdrawalRules(order, batch);
    }

    private BillingRules billing() {
        return new BillingRules(order, batch);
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
