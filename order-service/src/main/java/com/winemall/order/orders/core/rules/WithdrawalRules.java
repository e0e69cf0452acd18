package com.winemall.order.orders.core.rules;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.WithdrawalRequested;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.billing.Quote;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineSplit;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.refunds.Withdrawal.Status;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The rules for withdrawals, which are recorded from payment onwards. An order that is still in
/// the shop is held for staff. Otherwise the customer is refunded when staff receive the bottles
/// ([ReceiptRules]), or earlier if staff choose.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record WithdrawalRules(Order order, OrderBatch batch) {

    public Outcome request(ProductId product, int quantity, WithdrawalReason stated) {
        return request(List.of(new OrderLine(product, quantity)), stated);
    }

    /// Adds units to the order's open return, or begins one, with one confirmation.
    ///
    /// @return the line of the first wine, if they are recorded
    public Outcome request(List<OrderLine> units, WithdrawalReason stated) {
        return request(units, stated, batch.now);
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

    private Outcome request(List<OrderLine> wanted, WithdrawalReason stated, Instant at) {
        var refusal = batch.customerActions(order).refusalOf(OrderAction.WITHDRAW, at);
        if (refusal.isPresent()) {
            return new Outcome.NotPossible(refusal.get().detail());
        }
        var period = batch.facts().withdrawalPeriodOf(order);
        var units =
                LineSplit.of(order.lines(), wanted)
                        .filter(it -> it.keeps(open().requestedUnits()))
                        .map(LineSplit::removedUnits)
                        .orElse(List.of());
        if (units.isEmpty()) {
            return new Outcome.NotPossible("The order does not have that many bottles");
        }
        // The customer cannot have found a fault in bottles that are still in the shop.
        var reason = order.status().isInShop() ? WithdrawalReason.CHANGED_MIND : stated;
        order.revision().touch();
        new HoldRules(order, batch).setHeldForWithdrawal(order.status().isInShop());
        batch.publish(confirmation(units, reason, at, open().requested()));
        var returnId =
                open().awaited().stream()
                        .map(Withdrawal::returnId)
                        .findFirst()
                        .orElseGet(batch.ids);
        var recorded =
                units.stream()
                        .map(it ->
                                Withdrawal.requested(
                                        batch.ids.get(),
                                        returnId,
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
        var items =
                open().itemsOf(units, earlier == null ? List.of() : Withdrawal.unitsOf(earlier));
        return new WithdrawalRequested(
                order.id(),
                order.version(),
                order.customerId(),
                items.getFirst(),
                requestedAt,
                reason,
                quote.map(Quote::refund).orElse(null),
                quote.map(it -> it.repricing().orNull()).orElse(null),
                WithdrawalEvents.afterFirst(items),
                order.status().isDispatched() ? null : true);
    }

    /// Ends lines without a refund, because their customer keeps the bottles. Idempotent.
    public Outcome end(List<UUID> lineIds) {
        return end(lineIds, false, null);
    }

    /// Ends lines without a refund, because staff do not accept them or no longer wait for them.
    /// Only staff can do without bottles that were refunded in advance, and that refund stands.
    /// Idempotent.
    ///
    /// @param message the reason, for the customer
    public Outcome reject(List<UUID> lineIds, @Nullable String message) {
        return end(lineIds, true, message);
    }

    private Outcome end(List<UUID> lineIds, boolean isRejected, @Nullable String message) {
        var lines = lineIds.stream().distinct().map(open()::get).toList();
        if (lines.stream()
                .anyMatch(it ->
                        it.status() == Status.REFUNDED && !(isRejected && it.awaitsBottles()))) {
            return new Outcome.NotPossible("The request is " + Status.REFUNDED);
        }
        close(lines.stream().filter(Withdrawal::awaitsBottles).toList(), isRejected, message);
        open().releaseHoldIfSettled();
        return new Outcome.Done(open().get(lineIds.getFirst()));
    }

    /// Stops waiting for these lines, and tells the customer once about those without a refund.
    void close(List<Withdrawal> lines, boolean isRejected, @Nullable String message) {
        var unrefunded = lines.stream().filter(it -> it.status() == Status.REQUESTED).toList();
        long waived = 0;
        if (!unrefunded.isEmpty()) {
            order.revision().touch();
            waived = open().waiveDeferralOf(unrefunded);
            var items =
                    open().itemsOf(
                                    Withdrawal.unitsOf(unrefunded),
                                    Withdrawal.unitsOf(open().requestedBesides(unrefunded)));
            batch.publish(WithdrawalEvents.closed(order, items, isRejected, message, batch.now));
        }
        for (var line : lines) {
            boolean isFirst = unrefunded.indexOf(line) == 0;
            batch.withdrawals.put(line.ended(batch.now).withWaived(isFirst ? waived : 0));
        }
    }

    private PricedLine lineOf(OrderLine units) {
        return order.bill().lineOf(units.productId()).withUnits(units.quantity()).priced();
    }

    private int requestedQuantityOf(ProductId product) {
        return OrderLine.quantityOf(product, open().requestedUnits());
    }

    private OpenWithdrawals open() {
        return new OpenWithdrawals(order, batch);
    }

    public sealed interface Outcome {

        record Done(Withdrawal withdrawal) implements Outcome {}

        record NotPossible(String detail) implements Outcome {}
    }
}
