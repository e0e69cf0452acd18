package com.winemall.order.orders.core.rules;

import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.core.refunds.ReturnedMoney.Kind;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Records payment disputes and puts the order on hold. It publishes an event for each new dispute
/// and each chargeback.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record DisputeRules(Order order, OrderBatch batch) {

    /// Stores the disputes that are new or have changed. A decision that staff have recorded is
    /// kept while the provider still reports the dispute as open.
    ///
    /// @param reported the disputes that the provider currently reports
    public void update(List<Dispute> reported) {
        for (var dispute : reported) {
            var existing = find(dispute.id()).orElse(null);
            if (existing == null) {
                store(dispute, null, true);
            } else if (differ(existing.dispute(), dispute)
                    && (existing.decidedBy() == null || dispute.status() != DisputeStatus.OPEN)) {
                store(
                        dispute.with(dispute.status(), existing.dispute().openedAt()),
                        null,
                        needsResponseAgain(existing.dispute(), dispute));
            }
        }
    }

    private static boolean differ(Dispute existing, Dispute reported) {
        return existing.status() != reported.status()
                || existing.amount() != reported.amount()
                || existing.refundable() != reported.refundable()
                || !Objects.equals(existing.respondBy(), reported.respondBy());
    }

    /// Returns whether staff have to respond to a known dispute again, because it was reopened or
    /// has a new deadline. An inquiry that becomes a chargeback keeps its id, but gets a new
    /// deadline.
    private static boolean needsResponseAgain(Dispute existing, Dispute reported) {
        return existing.status() != DisputeStatus.OPEN
                || (reported.respondBy() != null
                        && !reported.respondBy().equals(existing.respondBy()));
    }

    /// Records a dispute that is known only from a webhook. Does nothing if the order already has a
    /// dispute.
    public void opened() {
        var payment = batch.payments.find(order);
        if (payment != null && batch.disputes.of(order).isEmpty()) {
            store(
                    new Dispute(
                            Dispute.idAt(0),
                            DisputeStatus.OPEN,
                            payment.amount(),
                            "unknown",
                            null,
                            batch.now),
                    null,
                    true);
        }
    }

    /// Records the bank's decision as staff have entered it, because not every provider reports it.
    ///
    /// @param by the name of the member of staff
    /// @return false if the order has no open dispute
    public boolean decide(DisputeStatus decision, String by) {
        var open = with(DisputeStatus.OPEN);
        open.forEach(it -> store(it.with(decision, it.openedAt()), by, false));
        return !open.isEmpty();
    }

    /// Returns whether the order has an open dispute or a reversed transfer. An order without a
    /// payment hold has neither, which saves the query. The hold need not be `DISPUTE`, because a
    /// test order keeps `TEST_PAYMENT`.
    boolean isOpen() {
        return order.holds().paymentHold() != null && isUndecided();
    }

    private boolean isUndecided() {
        return order.offline().isReversed() || !with(DisputeStatus.OPEN).isEmpty();
    }

    void updateHold() {
        new HoldRules(order, batch).setPaymentHold(hold());
    }

    private List<Dispute> with(DisputeStatus status) {
        return batch.disputes.of(order).stream()
                .map(OrderDispute::dispute)
                .filter(it -> it.status() == status)
                .toList();
    }

    private void store(Dispute dispute, @Nullable String decidedBy, boolean needsResponse) {
        var before = find(dispute.id());
        var stored = batch.disputes.put(new OrderDispute(order.id(), dispute, decidedBy));
        updateHold();
        long change = chargebackAmountOf(stored) - before.map(this::chargebackAmountOf).orElse(0L);
        if (change != 0) {
            batch.book(order, Kind.CHARGEBACK, change);
        }
        if (stored.isLost() && before.filter(OrderDispute::isLost).isEmpty()) {
            batch.publish(OrderEvents.chargedBack(order, dispute, isFullyChargedBack()));
        }
        if (needsResponse && dispute.status() == DisputeStatus.OPEN) {
            batch.publish(OrderEvents.disputed(order, dispute));
        }
    }

    private Optional<OrderDispute> find(String id) {
        return batch.disputes.of(order).stream()
                .filter(it -> it.dispute().id().equals(id))
                .findFirst();
    }

    /// Returns the chargeback amount, in minor units. Some providers report no amount, so a dispute
    /// decided by staff may carry the full payment. Only the unrefunded part then counts.
    private long chargebackAmountOf(OrderDispute existing) {
        if (!existing.isLost()) {
            return 0;
        }
        var payment = batch.payments.find(order);
        if (existing.decidedBy() == null || payment == null) {
            return existing.dispute().amount();
        }
        long notRefunded = payment.amount() - confirmedRefunds();
        return Math.min(existing.dispute().amount(), notRefunded);
    }

    /// Returns the sum of the refunds that the provider has confirmed, in minor units.
    private long confirmedRefunds() {
        return batch.refunds.of(order).stream()
                .filter(it -> it.state() == RefundState.REFUNDED)
                .mapToLong(Refund::amount)
                .sum();
    }

    private boolean isFullyChargedBack() {
        var payment = batch.payments.find(order);
        return payment == null
                || with(DisputeStatus.LOST).stream().mapToLong(Dispute::amount).sum()
                        >= payment.refundableAmount();
    }

    private @Nullable FulfilmentHold hold() {
        if (isUndecided()) {
            return FulfilmentHold.DISPUTE;
        }
        return with(DisputeStatus.LOST).isEmpty() ? null : FulfilmentHold.CHARGEBACK;
    }
}
