package com.winemall.order.orders.core;

import com.winemall.order.orders.core.PaymentProvider.Dispute;
import com.winemall.order.orders.core.PaymentProvider.DisputeStatus;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps the disputes of an order's payment, holds the order, and has staff told of each new one.
public record DisputeRules(Order order, OrderBatch batch) {

    /// A decision that staff have recorded stays while the provider reports none.
    ///
    /// @param reported as the provider has just listed them
    public void update(List<Dispute> reported) {
        for (var dispute : reported) {
            var known =
                    batch.disputes.of(order).stream()
                            .filter(it -> it.dispute().id().equals(dispute.id()))
                            .findFirst()
                            .orElse(null);
            if (known == null) {
                store(dispute, null, true);
            } else if (differ(known.dispute(), dispute)
                    && (known.decidedBy() == null || dispute.status() != DisputeStatus.OPEN)) {
                store(
                        dispute.with(dispute.status(), known.dispute().openedAt()),
                        null,
                        needsResponseAgain(known.dispute(), dispute));
            }
        }
    }

    private static boolean differ(Dispute known, Dispute reported) {
        return known.status() != reported.status()
                || known.amount() != reported.amount()
                || !Objects.equals(known.respondBy(), reported.respondBy());
    }

    /// An inquiry that becomes a chargeback keeps its id, and has a new deadline.
    private static boolean needsResponseAgain(Dispute known, Dispute reported) {
        return known.status() != DisputeStatus.OPEN
                || (reported.respondBy() != null
                        && !reported.respondBy().equals(known.respondBy()));
    }

    /// Opens a dispute of which only a webhook has told, unless the order has one.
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

    /// Records the bank's decision, which not every provider tells.
    ///
    /// @param by the name of the member of staff
    /// @return false if the order has no open dispute
    public boolean decide(DisputeStatus decision, String by) {
        var open = with(DisputeStatus.OPEN);
        open.forEach(it -> store(it.with(decision, it.openedAt()), by, false));
        return !open.isEmpty();
    }

    /// The hold alone does not tell: that of a test payment hides a dispute.
    boolean isOpen() {
        return order.hold() != null && !with(DisputeStatus.OPEN).isEmpty();
    }

    private List<Dispute> with(DisputeStatus status) {
        return batch.disputes.of(order).stream()
                .map(OrderDispute::dispute)
                .filter(it -> it.status() == status)
                .toList();
    }

    private void store(Dispute dispute, @Nullable String decidedBy, boolean isNews) {
        batch.disputes.put(new OrderDispute(order.id(), dispute, decidedBy));
        order.setHold(hold(), batch.now);
        if (isNews && dispute.status() == DisputeStatus.OPEN) {
            batch.events.add(OrderEvents.disputed(order, dispute));
        }
    }

    private @Nullable FulfilmentHold hold() {
        if (!with(DisputeStatus.OPEN).isEmpty()) {
            return FulfilmentHold.DISPUTE;
        }
        return with(DisputeStatus.LOST).isEmpty() ? null : FulfilmentHold.CHARGEBACK;
    }
}
