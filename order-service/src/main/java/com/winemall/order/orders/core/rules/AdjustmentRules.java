package com.winemall.order.orders.core.rules;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.AdjustOrder.Outcome;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.billing.AdjustmentId;
import com.winemall.order.orders.core.billing.BillChange;
import com.winemall.order.orders.core.billing.Quote;
import com.winemall.order.orders.core.billing.Removal;
import com.winemall.order.orders.core.billing.ReturnPricing;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.pricing.LineSplit;
import com.winemall.order.orders.core.refunds.Withdrawal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The rules for partial cancellations and refunds. An unshipped order with nothing left is
/// cancelled entirely.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record AdjustmentRules(Order order, OrderBatch batch) {

    static final String FOR_NOTHING =
            "Nothing would be refunded, because the rest would lose a discount or free delivery that is worth as much as these bottles";

    /// Cancels and refunds lines of an unshipped order. If the customer cancels, the minimums for
    /// the offer, the coupon and free delivery are rechecked against the remainder.
    public Outcome cancel(List<OrderLine> lines, Order.Cancellation cancellation) {
        if (wereRemoved(lines) || order.status() == OrderStatus.CANCELLED) {
            return new Outcome.Settled(order);
        }
        var split = LineSplit.of(order.lines(), lines).orElse(null);
        boolean takesAll =
                order.status().isImmediatelyCancellable()
                        && (split == null || split.isEverything());
        var refusal =
                batch.actions(order, cancellation.byStaff())
                        .refusalOf(takesAll ? OrderAction.CANCEL : OrderAction.CANCEL_ITEMS);
        if (refusal.isPresent()) {
            return notPossible(refusal.get().detail());
        }
        if (split == null) {
            return tooManyBottles();
        }
        if (takesAll) {
            new ConsequenceRules(order, batch).end(cancellation);
            return new Outcome.Settled(order);
        }
        boolean isPaid = captured() != null;
        boolean isCustomer = !cancellation.byStaff();
        if (isCustomer
                && Bottles.sum(split.remaining(), LineItem::bottles).count()
                        < order.billing().minimumBottlesRemaining(order.terms())) {
            return notPossible(
                    "The offer has a minimum. Keep at least %d bottles, or cancel the whole order"
                            .formatted(order.billing().minimumBottlesRemaining(order.terms())));
        }
        if (isCustomer && leavesOnlyGoods(split)) {
            return notPossible(
                    "An order needs at least one wine. Keep a bottle, or cancel the whole order");
        }
        var withdrawn = withdrawals().requestedAmong(split.removedUnits());
        var difference =
                without(split, withdrawn, isCustomer ? WithdrawalReason.CHANGED_MIND : null);
        if (!isPaid && difference.billAfter().total() < batch.settings.payments().chargeMin()) {
            return notPossible("The rest would cost too little to be paid. Cancel the whole order");
        }
        if (isCustomer && difference.quote().shortfall() > 0) {
            return notPossible(
                    "Without its coupon or its free delivery, the rest would cost more than was paid. Keep the order, or cancel all of it");
        }
        if (difference.isForNothing()) {
            return notPossible(FOR_NOTHING);
        }
        withdrawals().refunded(withdrawn, null, false);
        return adjust(split, Map.of(), difference, cancellation.note(), cancellation.message());
    }

    /// Delivery is priced by bottles, so goods alone would ship free.
    private boolean leavesOnlyGoods(LineSplit split) {
        return order.bill().bottles().count() > 0
                && Bottles.sum(split.remaining(), LineItem::bottles).count() == 0;
    }

    /// Returns whether all these lines are already removed, which detects a retry that has no
    /// idempotency key.
    private boolean wereRemoved(List<OrderLine> lines) {
        return lines.stream()
                .allMatch(requested ->
                        order.lines().stream()
                                .anyMatch(line ->
                                        line.productId().equals(requested.productId())
                                                && line.quantity() == 0));
    }

    /// Refunds lines, an amount or both, even after shipping. Units with an open return are
    /// refunded first, so that receiving them does not cause a double refund.
    public Outcome refund(AdjustOrder request) {
        return refundRejection().orElseGet(() -> refundDespiteHold(request));
    }

    /// Call it only for an order whose payment is captured.
    Outcome refundDespiteHold(AdjustOrder request) {
        var split = LineSplit.of(order.lines(), request.lines()).orElse(null);
        if (split == null) {
            return tooManyBottles();
        }
        if (request.separateFromWithdrawals() && !split.keeps(withdrawals().requestedUnits())) {
            return new Outcome.TooMuch(
                    "The order does not have that many bottles besides those that are being returned");
        }
        long refundable = Objects.requireNonNull(captured()).refundableAmount();
        if (request.amount() != null && request.amount() > refundable) {
            return new Outcome.TooMuch("At most " + refundable + " can be refunded");
        }
        var withdrawn = withdrawn(split, request.separateFromWithdrawals());
        var difference = billChangeForRefund(split, withdrawn, request).orElse(null);
        if (difference == null) {
            return new Outcome.TooMuch("The amount is more than the price of what it is for");
        }
        if (request.amount() == null && !endsWith(split) && difference.isForNothing()) {
            return notPossible(FOR_NOTHING);
        }
        withdrawals()
                .refunded(
                        withdrawn,
                        request.withdrawalReason(),
                        order.status().isDispatched() && !request.restock());
        return endsWith(split)
                ? end(split, refundable, request)
                : adjust(
                        split,
                        writtenOff(split, request),
                        difference,
                        request.reason(),
                        request.message());
    }

    /// If staff refund units in full, the shop takes the return upon itself. The rest then keeps
    /// its terms, and the coupon stays used.
    private Optional<BillChange> billChangeForRefund(
            LineSplit split, List<Withdrawal> withdrawn, AdjustOrder request) {
        var change = without(split, withdrawn, request.withdrawalReason());
        var amount = request.amount();
        if (amount == null) {
            return Optional.of(change);
        }
        var inFull =
                withdrawals()
                        .billChange(new Removal(split.removedUnits(), List.of()), withdrawn, false);
        boolean isInFull = change.refund() < inFull.refund() && inFull.refund() <= amount;
        return (isInFull ? inFull : change).refunding(amount, request.amountFor());
    }

    /// Restocks units that were refunded, and therefore written off, before they arrived.
    ///
    /// @param writtenOff the change of each wine's written-off units, which is negative
    void restock(Map<ProductId, Integer> writtenOff) {
        if (!writtenOff.isEmpty()) {
            writeOff(writtenOff);
            var lines =
                    order.lines().stream()
                            .filter(it -> writtenOff.containsKey(it.productId()))
                            .toList();
            requestStockSettlement(
                    Adjustment.restocking(
                            new AdjustmentId(batch.ids.get()), order, lines, batch.now));
        }
    }

    /// Previews what the customer would pay or be refunded after cancelling these units, or
    /// returning them in addition to any open returns. Has no side effects.
    ///
    /// @return empty if the order does not have these units
    public Optional<Quote> quoteForCustomer(List<OrderLine> lines, WithdrawalReason reason) {
        return quoteAfter(withdrawals().requested(), lines, reason);
    }

    /// @param earlier the open returns that are refunded first
    Optional<Quote> quoteAfter(
            List<Withdrawal> earlier, List<OrderLine> lines, WithdrawalReason reason) {
        // Bottles that are still in the shop can only be cancelled, which is the customer's choice.
        var byCustomer =
                reason.isMerchantFault() && order.status().isDispatched()
                        ? List.<OrderLine>of()
                        : lines;
        return LineSplit.of(order.lines(), lines)
                .filter(it -> it.keeps(Withdrawal.unitsOf(earlier)))
                .map(_ ->
                        new ReturnPricing(billing().box(), order.id())
                                .whole(OpenWithdrawals.removalOf(earlier)))
                .map(it -> BillChange.without(it.after(), order.id(), lines, byCustomer).quote());
    }

    /// Previews what [#refund] would refund for these units. Has no side effects.
    ///
    /// @return empty if the order does not have these units
    public Optional<Quote> quoteForStaff(
            List<OrderLine> lines,
            boolean separateFromWithdrawals,
            @Nullable WithdrawalReason reason) {
        var payment = captured();
        return LineSplit.of(order.lines(), lines)
                .map(it ->
                        payment != null && endsWith(it)
                                ? ending(
                                        it,
                                        payment.refundableAmount(),
                                        reason == WithdrawalReason.CHANGED_MIND)
                                : without(it, withdrawn(it, separateFromWithdrawals), reason))
                .map(BillChange::quote);
    }

    Optional<Outcome> refundRejection() {
        return batch.staffActions(order)
                .refusalOf(OrderAction.REFUND)
                .map(it -> notPossible(it.detail()))
                // Only inconsistent records leave a paid order without its payment.
                .or(() ->
                        captured() == null
                                ? Optional.of(notPossible("The order has no payment to refund"))
                                : Optional.empty());
    }

    private List<Withdrawal> withdrawn(LineSplit split, boolean separateFromWithdrawals) {
        return separateFromWithdrawals
                ? List.of()
                : withdrawals().requestedAmong(split.removedUnits());
    }

    /// @param reason the return reason, as in [AdjustOrder#withdrawalReason]
    private BillChange without(
            LineSplit split, List<Withdrawal> withdrawn, @Nullable WithdrawalReason reason) {
        var units = split.removedUnits();
        var byCustomer = OpenWithdrawals.removalOf(withdrawn).byCustomer();
        if (reason != null) {
            byCustomer = reason.isMerchantFault() ? List.of() : units;
        }
        return withdrawals().billChange(new Removal(units, byCustomer), withdrawn, false);
    }

    /// @param writtenOff the change of each wine's written-off units
    Outcome.Adjusted adjust(
            LineSplit split,
            Map<ProductId, Integer> writtenOff,
            BillChange difference,
            @Nullable String reason,
            @Nullable String message) {
        if (!split.removed().isEmpty()) {
            order.dispatch().markContentsChanged();
        }
        billing().settleOthers(difference.before(), difference.after());
        billing().store(difference.after().member(order.id()));
        writeOff(writtenOff);
        var adjustment = billing().refund(difference, split.removed()).withNotes(reason, message);
        requestStockSettlement(adjustment);
        return new Outcome.Adjusted(order, adjustment);
    }

    /// An order that ends is refunded in full. Only if that is its customer's request does it go on
    /// paying the delivery that the rest of its box needs.
    private BillChange ending(LineSplit split, long refundable, boolean isCustomersChoice) {
        var change =
                without(split, List.of(), isCustomersChoice ? WithdrawalReason.CHANGED_MIND : null);
        long forBox = isCustomersChoice ? change.billAfter().total() : 0;
        return change.refunding(refundable - forBox, new AmountFor.WholeOrder()).orElseThrow();
    }

    private boolean endsWith(LineSplit split) {
        return !split.removed().isEmpty()
                && split.isEverything()
                && order.status().isImmediatelyCancellable();
    }

    /// Ends an order that has nothing left to send. It keeps its lines, and the saga returns their
    /// stock.
    private Outcome end(LineSplit split, long refundable, AdjustOrder request) {
        boolean isCustomersChoice =
                request.withdrawalReason() == WithdrawalReason.CHANGED_MIND
                        && (request.amount() == null || request.amount() < refundable);
        var difference = ending(split, refundable, isCustomersChoice);
        var adjustment =
                batch.adjustments.put(
                        billing()
                                .refund(difference, split.removed())
                                .withNotes(request.reason(), request.message())
                                .with(batch.now, null));
        writeOff(writtenOff(split, request));
        // The cancellation has no message for the customer, because the refund carries it.
        new ConsequenceRules(order, batch)
                .end(
                        new Order.Cancellation(CancelReason.OPERATOR, request.reason()),
                        isCustomersChoice);
        return new Outcome.Adjusted(order, adjustment);
    }

    private static Map<ProductId, Integer> writtenOff(LineSplit split, AdjustOrder request) {
        return request.restock()
                ? Map.of()
                : split.removed().stream()
                        .collect(
                                Collectors.toMap(
                                        LineItem::productId, LineItem::quantity, Integer::sum));
    }

    private void writeOff(Map<ProductId, Integer> changes) {
        changes.forEach((wine, units) -> {
            var line = order.bill().lineOf(wine);
            order.setBill(order.bill().with(line.plusWrittenOff(units)));
        });
    }

    /// Publishes the adjustment, and schedules a retry until its stock is settled.
    private void requestStockSettlement(Adjustment adjustment) {
        boolean isSettled = adjustment.isStockSettled();
        batch.adjustments.put(
                adjustment.with(adjustment.stockSettledAt(), isSettled ? null : batch.resendAt()));
        if (!isSettled) {
            batch.publish(OrderEvents.adjusted(order, adjustment));
        }
    }

    public void handleDue() {
        for (var adjustment : batch.adjustments.of(order)) {
            if (adjustment.dueAt() != null && !adjustment.dueAt().isAfter(batch.now)) {
                requestStockSettlement(adjustment);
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
            batch.recordPartialRestock(order);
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

    private OpenWithdrawals withdrawals() {
        return new OpenWithdrawals(order, batch);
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
