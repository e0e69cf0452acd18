package com.winemall.order.orders.core.rules;

import com.winemall.contracts.order.OrderEvent;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundResponse;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.core.refunds.ReturnedMoney.Kind;
import com.winemall.order.orders.core.refunds.Withdrawal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Applies provider responses and staff decisions to an order's refunds. The customer is notified
/// of a success, and staff of a failure.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record RefundRules(Order order, OrderBatch batch) {

    /// Offsets refunds against the outstanding balance, so that staff never refund money they have
    /// not received. Any excess becomes the order's surplus.
    void setOff() {
        for (var refund : List.copyOf(batch.refunds.of(order))) {
            if (refund.state() == RefundState.DUE && order.offline().moneyMissing() > 0) {
                change(refund, refund.setOff(batch.now));
                credit(refund.amount());
            }
        }
    }

    /// Lowers what the customer owes by a refund that is not paid out.
    private void credit(long amount) {
        var ledger = Objects.requireNonNull(order.offlinePayment());
        var credited = ledger.withUsed(ledger.used() - amount);
        new DeadlineRules(order, batch)
                .changeHold(() -> order.offline().setOfflinePayment(credited));
    }

    /// Applies the provider's response, with an optimistic concurrency check.
    ///
    /// @param submitted the refund as it was when the provider was called
    /// @return the updated refund; empty if the response is stale, because the state or attempt has
    ///   changed
    public Optional<Refund> applyResponse(Refund submitted, RefundResponse response) {
        return find(submitted.id())
                .filter(it ->
                        it.state() == submitted.state() && it.attempt() == submitted.attempt())
                .map(it -> change(it, it.after(response, batch.settings.payments(), batch.now)));
    }

    /// @return empty if the refund is not in the state FAILED
    public Optional<Refund> retry(UUID id) {
        return failed(id).map(it -> change(it, it.retried(batch.now)));
    }

    /// Records that staff have paid a refund in another way. Only a FAILED or DUE refund can be
    /// settled, because the provider may still pay any other. No refund can be settled while a
    /// dispute is open.
    ///
    /// @param note the note for the customer about how it was paid
    /// @param by the name of the member of staff
    /// @return empty if it cannot be settled
    public Optional<Refund> settle(UUID id, String note, String by) {
        return find(id).filter(
                        it -> it.state() == RefundState.FAILED || it.state() == RefundState.DUE)
                .filter(_ -> !new DisputeRules(order, batch).isOpen())
                .map(it -> change(it, it.settled(note, by, batch.now)));
    }

    /// Erases the settlement notes, which often contain bank details.
    void eraseNotes() {
        batch.refunds.of(order).stream()
                .filter(it -> it.state() == RefundState.SETTLED)
                .forEach(it -> batch.refunds.put(it.withoutNotes()));
    }

    private Optional<Refund> find(UUID id) {
        return batch.refunds.of(order).stream().filter(it -> it.id().equals(id)).findFirst();
    }

    private Optional<Refund> failed(UUID id) {
        return find(id).filter(it -> it.state() == RefundState.FAILED);
    }

    private Refund change(Refund before, Refund after) {
        if (after.state() != before.state()) {
            order.revision().touch();
            book(before, after);
            switch (after.state()) {
                case REFUNDED, SETTLED -> batch.publish(refundedEvent(after, order.version()));
                case FAILED ->
                        batch.publish(
                                OrderEvents.refundFailed(
                                        order, after, before.state() == RefundState.REFUNDED));
                // After a chargeback the bank notifies the customer.
                case REQUESTED, ACCEPTED, HELD, DUE, SET_OFF, CHARGED_BACK -> {}
            }
        }
        return batch.refunds.put(after);
    }

    OrderEvent refundedEvent(Refund refund, long version) {
        // Bottles that have not left the shop are not awaited.
        var returned =
                order.status().isDispatched() ? batch.withdrawals.of(order) : List.<Withdrawal>of();
        return OrderEvents.refunded(
                order, version, refund, adjustmentOf(refund), isFullyRefunded(), returned);
    }

    private void book(Refund before, Refund after) {
        if (before.state() == RefundState.REFUNDED) {
            batch.book(order, Kind.REFUND, -before.amount());
        }
        switch (after.state()) {
            case REFUNDED -> batch.book(order, Kind.REFUND, after.amount());
            case SETTLED -> batch.book(order, Kind.REFUND_BY_STAFF, after.amount());
            // A chargeback is booked with its dispute, and a set-off follows a correction.
            case REQUESTED, ACCEPTED, HELD, FAILED, DUE, SET_OFF, CHARGED_BACK -> {}
        }
    }

    /// Returns whether the order's refunds return all of its money, including those that are still
    /// in progress.
    boolean isFullyRefunded() {
        var payment = Objects.requireNonNull(batch.payments.find(order));
        return (payment.status() == PaymentStatus.RETURNED && order.billing().keptForBox() == 0)
                || (payment.refundableAmount() == 0
                        && !order.billing().basis().keepsUnitsWithoutGoodwill());
    }

    @Nullable Adjustment adjustmentOf(Refund refund) {
        return batch.adjustments.of(order).stream()
                .filter(it -> it.id().value().equals(refund.id()))
                .findFirst()
                .orElse(null);
    }
}
