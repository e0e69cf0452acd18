package com.winemall.order.orders.core.rules;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.WithdrawalEnded;
import com.winemall.contracts.order.OrderEvent.WithdrawalRequested;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.billing.Quote;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineSplit;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.refunds.Withdrawal.Receipt;
import com.winemall.order.orders.core.refunds.Withdrawal.Status;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The rules for withdrawals, which are recorded from payment onwards. An order that is still in
/// the shop is held for staff. Otherwise the customer is refunded when staff receive the bottles,
/// or earlier if staff choose. Each bottle is refunded and restocked only once.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record WithdrawalRules(Order order, OrderBatch batch) {

    public Outcome request(ProductId product, int quantity, WithdrawalReason stated) {
        return request(List.of(new OrderLine(product, quantity)), stated, batch.now);
    }

    /// Requests the return of all units that are in no open request yet, with one confirmation.
    ///
    /// @return the withdrawal of the first wine, if they are recorded
    public Outcome requestAll(WithdrawalReason stated) {
        return request(unrequestedUnits(), stated, batch.now);
    }

    /// Like [#requestAll], for a statement of the public withdrawal form. Its time of receipt
    /// counts, however much later it is matched to the order.
    public Outcome acceptStatement(Instant receivedAt) {
        return request(unrequestedUnits(), WithdrawalReason.CHANGED_MIND, receivedAt);
    }

    /// Returns whether all that is left of the order is in open requests.
    public boolean coversWholeOrder() {
        return !open().requested().isEmpty() && unrequestedUnits().isEmpty();
    }

    private List<OrderLine> unrequestedUnits() {
        return order.lines().stream()
                .filter(it -> it.quantity() > requestedQuantityOf(it.productId()))
                .map(it ->
                        new OrderLine(
                                it.productId(),
                                it.quantity() - requestedQuantityOf(it.productId())))
                .toList();
    }

    /// @param units one line for each wine
    private Outcome request(List<OrderLine> units, WithdrawalReason stated, Instant at) {
        var refusal = batch.customerActions(order).refusalOf(OrderAction.WITHDRAW, at);
        if (refusal.isPresent()) {
            return new Outcome.NotPossible(refusal.get().detail());
        }
        var period = batch.facts().withdrawalPeriodOf(order);
        if (units.isEmpty()
                || LineSplit.of(order.lines(), units)
                        .filter(it -> it.keeps(open().requestedUnits()))
                        .isEmpty()) {
            return new Outcome.NotPossible("The order does not have that many bottles");
        }
        // The customer cannot have found a fault in bottles that are still in the shop.
        var reason = order.status().isInShop() ? WithdrawalReason.CHANGED_MIND : stated;
        order.revision().touch();
        new HoldRules(order, batch).setHeldForWithdrawal(order.status().isInShop());
        batch.publish(confirmation(units, reason, at, open().requested()));
        var recorded =
                units.stream()
                        .map(it ->
                                Withdrawal.requested(
                                        batch.ids.get(),
                                        order.id(),
                                        lineOf(it),
                                        it.quantity(),
                                        reason,
                                        !period.includes(at),
                                        at))
                        .toList();
        recorded.forEach(batch.withdrawals::put);
        return new Outcome.Done(recorded.getFirst());
    }

    /// Returns the event that confirms a request, with its refund and the reasons for that amount.
    ///
    /// @param earlier the open returns that were requested before; null if this one is settled, so
    ///   that no refund is to be expected
    WithdrawalRequested confirmation(
            List<OrderLine> units,
            WithdrawalReason reason,
            Instant requestedAt,
            @Nullable List<Withdrawal> earlier) {
        var quote =
                Optional.ofNullable(earlier)
                        .flatMap(it ->
                                new AdjustmentRules(order, batch).quoteAfter(it, units, reason));
        return new WithdrawalRequested(
                order.id(),
                order.version(),
                order.customerId(),
                lineOf(units.getFirst()),
                requestedAt,
                reason,
                quote.map(Quote::refund).orElse(null),
                quote.map(it -> it.repricing().orNull()).orElse(null),
                units.size() > 1 ? units.stream().skip(1).map(this::lineOf).toList() : null,
                order.status().isDispatched() ? null : true);
    }

    /// Records received bottles and refunds them, unless they were refunded in advance. The rest of
    /// the return stays open. Idempotent.
    public Outcome receive(UUID id, Receipt receipt) {
        var withdrawal = open().get(id);
        int quantity = Objects.requireNonNullElse(receipt.quantity(), withdrawal.quantity());
        var reason = Objects.requireNonNullElse(receipt.reason(), withdrawal.reason());
        if (!withdrawal.awaitsBottles()) {
            boolean isRetry =
                    withdrawal.status() == Status.REFUNDED
                            && quantity == withdrawal.quantity()
                            && reason == withdrawal.reason()
                            && receipt.deduction() == withdrawal.deduction();
            return isRetry ? new Outcome.Done(withdrawal) : alreadySettled(withdrawal);
        }
        if (quantity > withdrawal.quantity()) {
            return new Outcome.NotPossible(
                    "Only " + withdrawal.quantity() + " are in this return request");
        }
        if (!order.status().isDispatched()) {
            return new Outcome.NotPossible(
                    "The order has not left the shop. Refund or cancel the bottles on the order's page");
        }
        if (withdrawal.refundedInAdvance()
                && reason.isMerchantFault() != withdrawal.reason().isMerchantFault()) {
            return new Outcome.NotPossible(
                    "These bottles were refunded in advance, so whose fault it was cannot be changed");
        }
        var units = new OrderLine(withdrawal.productId(), quantity);
        var rejection =
                withdrawal.refundedInAdvance()
                        ? restock(units, receipt)
                        : refund(units, reason, receipt, requestedBesides(id, quantity));
        return rejection.isPresent()
                ? new Outcome.NotPossible(rejection.get())
                : done(
                        open().splitOff(withdrawal, quantity)
                                .corrected(reason)
                                .refunded(false, receipt.deduction(), batch.now));
    }

    /// @return why the receipt is rejected
    private Optional<String> restock(OrderLine units, Receipt receipt) {
        if (receipt.deduction() > 0) {
            return Optional.of(
                    "These bottles were refunded in advance, so nothing can be deducted");
        }
        if (receipt.restock()) {
            new AdjustmentRules(order, batch).restock(units);
        }
        return Optional.empty();
    }

    /// @return why the receipt is rejected
    private Optional<String> refund(
            OrderLine units, WithdrawalReason reason, Receipt receipt, List<Withdrawal> others) {
        return switch (new AdjustmentRules(order, batch)
                .refundReturned(units, reason, receipt, others)) {
            case AdjustOrder.Outcome.Adjusted(_, var adjustment) -> {
                if (adjustment.amount() == 0) {
                    notifyOfNoRefund(units, adjustment);
                }
                yield Optional.empty();
            }
            case AdjustOrder.Outcome.Settled _ -> Optional.empty();
            case AdjustOrder.Outcome.NotPossible(_, var detail) -> Optional.of(detail);
            case AdjustOrder.Outcome.TooMuch(var detail) -> Optional.of(detail);
        };
    }

    /// An amount of 0 makes no refund, whose email would have told the customer the outcome.
    private void notifyOfNoRefund(OrderLine units, Adjustment adjustment) {
        batch.publish(
                new WithdrawalEnded(
                        order.id(),
                        order.version(),
                        order.customerId(),
                        lineOf(units),
                        true,
                        adjustment.message(),
                        batch.now,
                        true,
                        adjustment.repricing(),
                        OrderEvents.ifPositive(adjustment.retained())));
    }

    /// Returns the open requests without these units of one of them.
    private List<Withdrawal> requestedBesides(UUID id, int units) {
        return open().requested().stream()
                .map(it -> it.id().equals(id) ? it.part(id, it.quantity() - units) : it)
                .filter(it -> it.quantity() > 0)
                .toList();
    }

    /// Ends a request without a refund, because its customer keeps the bottles.
    public Outcome end(UUID id) {
        return endAndNotify(open().get(id), false, null);
    }

    /// Ends a request without a refund, because staff do not accept the return.
    ///
    /// @param message the reason, for the customer
    public Outcome reject(UUID id, @Nullable String message) {
        return endAndNotify(open().get(id), true, message);
    }

    private Outcome endAndNotify(
            Withdrawal withdrawal, boolean isRejected, @Nullable String message) {
        // Only staff can waive the return of bottles refunded in advance. The refund stands.
        if (isRejected && withdrawal.refundedInAdvance()) {
            return done(withdrawal.ended(batch.now));
        }
        if (withdrawal.status() != Status.REQUESTED) {
            return withdrawal.status() == Status.ENDED
                    ? new Outcome.Done(withdrawal)
                    : alreadySettled(withdrawal);
        }
        order.revision().touch();
        batch.publish(
                new WithdrawalEnded(
                        order.id(),
                        order.version(),
                        order.customerId(),
                        lineOf(withdrawal.units()),
                        isRejected,
                        message,
                        batch.now,
                        null,
                        null,
                        null));
        return done(withdrawal.ended(batch.now));
    }

    private PricedLine lineOf(OrderLine units) {
        return order.bill().lineOf(units.productId()).withUnits(units.quantity()).priced();
    }

    private int requestedQuantityOf(ProductId product) {
        return open().requestedUnits().stream()
                .filter(it -> it.productId().equals(product))
                .mapToInt(OrderLine::quantity)
                .sum();
    }

    private Outcome done(Withdrawal changed) {
        batch.withdrawals.put(changed);
        open().releaseHoldIfSettled();
        return new Outcome.Done(changed);
    }

    private OpenWithdrawals open() {
        return new OpenWithdrawals(order, batch);
    }

    private static Outcome alreadySettled(Withdrawal withdrawal) {
        return new Outcome.NotPossible("The request is " + withdrawal.status());
    }

    public sealed interface Outcome {

        record Done(Withdrawal withdrawal) implements Outcome {}

        record NotPossible(String detail) implements Outcome {}
    }
}
