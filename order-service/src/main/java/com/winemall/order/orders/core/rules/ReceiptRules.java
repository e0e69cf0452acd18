package com.winemall.order.orders.core.rules;

import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.BillChange;
import com.winemall.order.orders.core.billing.Quote;
import com.winemall.order.orders.core.billing.ReturnPricing;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.pricing.LineSplit;
import com.winemall.order.orders.core.refunds.Receipt;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.refunds.Withdrawal.Status;
import com.winemall.order.orders.core.rules.WithdrawalRules.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The rules for receiving a return. One receipt makes one adjustment, and so at most one refund,
/// one credit note and one email. Each bottle is refunded and restocked only once.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record ReceiptRules(Order order, OrderBatch batch) {

    /// Records received units and refunds them, unless they were refunded in advance. Idempotent.
    ///
    /// @return the first of the received lines
    public Outcome receive(Receipt receipt) {
        if (isRetry(receipt)) {
            return new Outcome.Done(open().get(receipt.lines().getFirst().id()));
        }
        return switch (preview(receipt)) {
            case Preview.Rejected(var detail) -> new Outcome.NotPossible(detail);
            case Preview.Unacceptable(_, var detail) -> new Outcome.NotPossible(detail);
            case Preview.Accepted(var change) -> record(receipt, change);
        };
    }

    /// Returns what [#receive] would do. Has no side effects.
    public Preview preview(Receipt receipt) {
        var rejection =
                receipt.lines().stream().flatMap(it -> rejectionOf(it).stream()).findFirst();
        if (rejection.isPresent()) {
            return new Preview.Rejected(rejection.get());
        }
        var unrefunded = unrefunded(receipt);
        if (!unrefunded.isEmpty()) {
            return previewRefund(receipt, unrefunded);
        }
        var box = new BillingRules(order, batch).box();
        return receipt.deduction() > 0
                ? new Preview.Rejected(
                        "These bottles were refunded in advance, so nothing can be deducted")
                : new Preview.Accepted(BillChange.between(order.id(), box, box));
    }

    private Optional<String> rejectionOf(Receipt.Line line) {
        var stored = open().get(line.id());
        var received = received(line);
        if (!stored.awaitsBottles()) {
            return Optional.of("The request is " + stored.status());
        }
        if (received.quantity() > stored.quantity()) {
            return Optional.of("Only " + stored.quantity() + " are in this return request");
        }
        if (!order.status().isDispatched()) {
            return Optional.of(
                    "The order has not left the shop. Refund or cancel the bottles on the order's page");
        }
        return stored.refundedInAdvance()
                        && received.reason().isMerchantFault() != stored.reason().isMerchantFault()
                ? Optional.of(
                        "These bottles were refunded in advance, so whose fault it was cannot be changed")
                : Optional.empty();
    }

    /// Units that refund nothing by themselves are accepted only if they raise the refund of those
    /// that are still awaited.
    private Preview previewRefund(Receipt receipt, List<Withdrawal> unrefunded) {
        if (adjustments().refundRejection().orElse(null)
                instanceof AdjustOrder.Outcome.NotPossible(_, var detail)) {
            return new Preview.Rejected(detail);
        }
        var change =
                open().billChange(
                                OpenWithdrawals.removalOf(unrefunded),
                                unrefunded,
                                receipt.closesReturn());
        var awaited =
                OpenWithdrawals.removalOf(
                        receipt.closesReturn() ? List.of() : open().requestedBesides(unrefunded));
        if (change.isForNothing()
                && new ReturnPricing(change.after(), order.id()).whole(awaited).refund()
                        <= new ReturnPricing(change.before(), order.id()).whole(awaited).refund()) {
            return new Preview.Unacceptable(change, AdjustmentRules.FOR_NOTHING);
        }
        if (receipt.deduction() > change.refund()) {
            return new Preview.Unacceptable(
                    change, "At most " + change.refund() + " can be deducted");
        }
        return new Preview.Accepted(
                change.refunding(change.refund() - receipt.deduction(), new AmountFor.WholeOrder())
                        .orElseThrow());
    }

    private Outcome record(Receipt receipt, BillChange change) {
        var unrefunded = unrefunded(receipt);
        var writtenOff = writtenOff(receipt);
        var settled = settle(receipt);
        var missing = receipt.closesReturn() ? open().awaited() : List.<Withdrawal>of();
        if (unrefunded.isEmpty()) {
            adjustments().restock(writtenOff);
            new WithdrawalRules(order, batch).close(missing, true, receipt.message());
        } else {
            missing.forEach(it -> batch.withdrawals.put(it.ended(batch.now)));
            var split = LineSplit.of(order.lines(), Withdrawal.unitsOf(unrefunded)).orElseThrow();
            var items = open().itemsOf(Withdrawal.unitsOf(unrefunded), List.of());
            var adjustment =
                    adjustments()
                            .adjust(split, writtenOff, change, "withdrawal", receipt.message())
                            .adjustment();
            // An amount of 0 makes no refund, whose email would have told the customer the outcome.
            if (adjustment.amount() == 0) {
                batch.publish(WithdrawalEvents.notRefunded(order, items, adjustment));
            }
        }
        open().releaseHoldIfSettled();
        return new Outcome.Done(settled);
    }

    /// @return the first of the received lines, which has the deduction
    private Withdrawal settle(Receipt receipt) {
        long deduction = receipt.deduction();
        for (var line : receipt.lines()) {
            var received = received(line);
            open().splitOff(open().get(line.id()), received.quantity());
            batch.withdrawals.put(received.refunded(false, deduction, batch.now));
            deduction = 0;
        }
        return open().get(receipt.lines().getFirst().id());
    }

    /// Returns by how much the written-off units of each wine change. Units that were refunded in
    /// advance are written off already.
    private Map<ProductId, Integer> writtenOff(Receipt receipt) {
        Map<ProductId, Integer> changes = new HashMap<>();
        for (var line : receipt.lines()) {
            var received = received(line);
            int before = received.refundedInAdvance() ? received.quantity() : 0;
            int after = line.restock() ? 0 : received.quantity();
            changes.merge(received.productId(), after - before, Integer::sum);
        }
        changes.values().removeIf(it -> it == 0);
        return changes;
    }

    private boolean isRetry(Receipt receipt) {
        var stored = receipt.lines().stream().map(it -> open().get(it.id())).toList();
        return stored.stream().allMatch(it -> it.status() == Status.REFUNDED && !it.awaitsBottles())
                && stored.equals(receipt.lines().stream().map(this::received).toList())
                && stored.stream().mapToLong(Withdrawal::deduction).sum() == receipt.deduction();
    }

    private List<Withdrawal> unrefunded(Receipt receipt) {
        return receipt.lines().stream()
                .map(this::received)
                .filter(it -> it.status() == Status.REQUESTED)
                .toList();
    }

    /// Returns the stored line with the quantity and the reason that staff have found.
    private Withdrawal received(Receipt.Line line) {
        var stored = open().get(line.id());
        return stored.withQuantity(Objects.requireNonNullElse(line.quantity(), stored.quantity()))
                .corrected(line.reason());
    }

    private OpenWithdrawals open() {
        return new OpenWithdrawals(order, batch);
    }

    private AdjustmentRules adjustments() {
        return new AdjustmentRules(order, batch);
    }

    public sealed interface Preview {

        /// A receipt whose amounts are known, in minor units.
        sealed interface Priced extends Preview {

            BillChange change();

            default Quote quote() {
                return change().quote();
            }

            default long deductionMax() {
                return change().refund() + change().retained();
            }

            /// Returns what the shop gives up if the missing units then never arrive.
            default long deferred() {
                return change().after().member(change().id()).basis().deferred().total();
            }
        }

        record Accepted(BillChange change) implements Priced {}

        /// The units would refund nothing, or less than the deduction.
        ///
        /// @param change the change without the deduction
        record Unacceptable(BillChange change, String detail) implements Priced {}

        record Rejected(String detail) implements Preview {}
    }
}
