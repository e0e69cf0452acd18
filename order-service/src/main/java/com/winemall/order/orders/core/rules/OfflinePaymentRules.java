package com.winemall.order.orders.core.rules;

import com.winemall.contracts.order.OrderEvent.OfflinePaymentRecorded;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.OfflinePayment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PayOrder;
import com.winemall.order.orders.core.payments.PayOrder.Outcome.Rejection;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The rules for offline payments, at pick-up or by bank transfer (ADR 87). The order stays
/// NOTPAYED, with an extended deadline, until recorded payments cover it, and then follows the
/// normal payment flow. `OfflinePaymentState` derives any underpayment or overpayment.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record OfflinePaymentRules(Order order, OrderBatch batch) {

    /// The entries are stored in the order's row.
    static final int ENTRIES_MAX = 50;

    /// The limit for an entry that pays the order, so that small entries cannot crowd it out.
    private static final int PAYING_ENTRIES_MAX = 2 * ENTRIES_MAX;

    /// Completes the checkout. Only the first choice moves the deadline.
    ///
    /// @return why the method cannot be chosen, in which case the order has not changed
    public Optional<Rejection> choose(Choice choice) {
        var payment = new PaymentRules(order, batch);
        var rejection =
                payment.checkoutRejection(choice.fulfilment()).or(() -> choiceRejection(choice));
        if (rejection.isPresent()) {
            return rejection;
        }
        var before = order.offlinePayment();
        if (before == null) {
            var deadlines = new DeadlineRules(order, batch);
            deadlines.moveTo(
                    deadlines.startTimeToPay(
                            deadlines.windowFor(choice.method(), choice.within())));
        }
        boolean isNew = before == null || before.method() != choice.method();
        if (isNew) {
            order.offline()
                    .setOfflinePayment(
                            before == null
                                    ? new OfflinePayment(
                                            choice.method(), 1, null, 0, List.of(), null)
                                    : before.changedTo(choice.method()));
        }
        payment.completeCheckout(choice.fulfilment(), choice.termsVersion(), choice.confirmedAge());
        if (isNew) {
            var pickup =
                    order.offline().paysAtPickup()
                            ? new Pickup(
                                    Objects.requireNonNull(order.handover().storeId()),
                                    choice.code(),
                                    Objects.requireNonNull(order.deadline().paymentDueAt()))
                            : null;
            order.offline().setOfflinePayment(ledger().withPendingPickup(pickup));
            new PaymentRequestRules(order, batch).publishInstructions();
        }
        return Optional.empty();
    }

    private Optional<Rejection> choiceRejection(Choice choice) {
        var requested = choice.fulfilment();
        var fulfilment = requested == null ? order.fulfilment() : requested;
        if (choice.method() == PaymentMethod.AT_PICKUP
                && (fulfilment == null || fulfilment.type() != Fulfilment.Type.PICKUP)) {
            return Optional.of(new PayOrder.Outcome.PickupRequired(order));
        }
        var before = order.offlinePayment();
        if (before != null
                && before.method() != choice.method()
                && before.choices() >= OfflinePayment.CHOICES_MAX) {
            return Optional.of(new PayOrder.Outcome.MethodIsFixed(order));
        }
        long total =
                requested == null
                        ? order.total()
                        : new FulfilmentRules(order, batch).totalWith(requested);
        return choice.expectedTotal() != null && total > choice.expectedTotal()
                ? Optional.of(new PayOrder.Outcome.TotalIncreased(order))
                : Optional.empty();
    }

    /// Records an entry in any order status, because the money has already moved. Idempotent by
    /// entry ID. A repayment is rejected while the bank may have reversed the money, like a refund.
    ///
    /// @param acceptDifference whether staff accept an amount that differs from the outstanding
    ///   balance
    public Outcome record(NewEntry entry, boolean acceptDifference) {
        if (isRecorded(entry)) {
            return new Outcome.Done(order);
        }
        boolean isReceived = entry.kind() == MoneyEntry.Kind.RECEIVED;
        var refusal =
                batch.staffActions(order)
                        .refusalOf(
                                isReceived
                                        ? OrderAction.RECORD_MONEY
                                        : OrderAction.RECORD_REPAYMENT);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        long missing = order.offline().moneyMissing();
        if (!hasRoomFor(ledger(), isReceived ? entry.amount() : 0, missing)) {
            return new Outcome.TooManyEntries();
        }
        if (isReceived && !acceptDifference && entry.amount() != missing) {
            return new Outcome.AmountDiffers(order, missing);
        }

        if (!isReceived && entry.amount() > order.offline().surplus()) {
            return new Outcome.AmountDiffers(order, order.offline().surplus());
        }
        store(
                entry.at(batch.now),
                isReceived
                        ? OfflinePaymentRecorded.Kind.RECEIVED
                        : OfflinePaymentRecorded.Kind.REPAID,
                entry.by());
        return new Outcome.Done(order);
    }

    private boolean isRecorded(NewEntry entry) {
        return order.offlinePayment() != null && ledger().entry(entry.id()).isPresent();
    }

    /// @param received the money that the new entry brings, in minor units
    /// @param missing the money that the order lacks, in minor units
    static boolean hasRoomFor(OfflinePayment ledger, long received, long missing) {
        boolean pays = missing > 0 && received >= missing;
        return ledger.entries().size() < (pays ? PAYING_ENTRIES_MAX : ENTRIES_MAX);
    }

    /// Records a customer's payment at pick-up, unless something would prevent the hand-over.
    /// [PickupRules#collect] follows when the saga has committed the stock.
    public Outcome payAtPickup(@Nullable String code, NewEntry entry) {
        if (isRecorded(entry)) {
            return new Outcome.Done(order);
        }
        var refusal = batch.staffActions(order).refusalOf(OrderAction.RECORD_MONEY);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        var rejection = new PickupRules(order, batch).checkAtPickup(code);
        return rejection == null ? record(entry, false) : rejection;
    }

    /// Voids an entry that was a mistake. [CorrectionRules] reverses a payment that is then
    /// incomplete.
    public Outcome voidEntry(UUID id, String by) {
        var entry = order.offlinePayment() == null ? null : ledger().entry(id).orElse(null);
        if (entry == null) {
            return new Outcome.UnknownEntry();
        }
        if (entry.withdrawnAt() == null) {
            store(entry.voided(by, batch.now), OfflinePaymentRecorded.Kind.WITHDRAWN, by);
        }
        return new Outcome.Done(order);
    }

    /// Puts the order on hold as for a dispute, because the bank may have reversed an entry. The
    /// hold ends with [#voidEntry] or [#releaseReversalHold].
    ///
    /// @param day the reversal's booking date
    /// @return false if the order has no such entry, or it was voided
    public boolean holdForReversal(UUID entryId, LocalDate day) {
        var entry = ledger().entry(entryId).filter(it -> it.withdrawnAt() == null);
        entry.ifPresent(it -> {
            change(ledger().with(it.reversed(day)));
            new DisputeRules(order, batch).updateHold();
        });
        return entry.isPresent();
    }

    /// Records that the money is still in the account. Idempotent.
    public Outcome releaseReversalHold() {
        var refusal = batch.staffActions(order).refusalOf(OrderAction.RECORD_MONEY);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        ledger().reversedEntries().forEach(it -> change(ledger().with(it.reversed(null))));
        endHoldIfDecided();
        return new Outcome.Done(order);
    }

    private void endHoldIfDecided() {
        if (order.holds().paymentHold() == FulfilmentHold.DISPUTE) {
            new DisputeRules(order, batch).updateHold();
        }
    }

    private void store(MoneyEntry entry, OfflinePaymentRecorded.Kind kind, String by) {
        change(ledger().with(entry));
        boolean isReopened = new CorrectionRules(order, batch).reconcileBalance();
        if (kind == OfflinePaymentRecorded.Kind.WITHDRAWN) {
            // Any earlier, the customer of a ready order would be invited to collect it.
            endHoldIfDecided();
        }
        publishAndPay(kind, entry.amount(), by);
        if (isReopened && order.status() == OrderStatus.NOTPAYED) {
            new PaymentRequestRules(order, batch).publishInstructions();
        }
    }

    /// Called when the saga accepts an order that carries a lapsed order's payment.
    void reinstated() {
        var by = Objects.requireNonNull(order.checkout().placedBy()).name();
        publishAndPay(OfflinePaymentRecorded.Kind.RECEIVED, ledger().received(), by);
        if (order.status() == OrderStatus.NOTPAYED && !order.offline().isCovered()) {
            new PaymentRequestRules(order, batch).publishInstructions();
        }
    }

    private void publishAndPay(OfflinePaymentRecorded.Kind kind, long amount, String by) {
        boolean pays = startPaymentIfCovered();
        order.revision().touch();
        batch.publish(OrderEvents.moneyRecorded(order, kind, amount, by, batch.now, pays));
        if (pays) {
            new PaymentRules(order, batch).confirmOffline();
        }
    }

    /// Starts the payment of a NOTPAYED order if the recorded money now covers it. That can happen
    /// without a new entry, for example when a line is cancelled.
    ///
    /// @return false if the order has missed its deadline
    boolean handleDue() {
        if (startPaymentIfCovered()) {
            new PaymentRules(order, batch).confirmOffline();
            return true;
        }
        if (order.isOverdue(batch.now)) {
            return false;
        }
        var deadline = Objects.requireNonNull(order.deadline().paymentDueAt());
        order.setDueAt(
                order.offline().isCovered()
                        ? Collections.min(List.of(deadline, batch.resendAt()))
                        : deadline);
        return true;
    }

    /// As with any payment, none begins after the deadline, or while another order of the box is
    /// being paid.
    private boolean startPaymentIfCovered() {
        if (!order.offline().isCovered()
                || order.isOverdue(batch.now)
                || new BoxRules(order, batch).awaitsOtherPayment()) {
            return false;
        }
        new PaymentRules(order, batch).startOffline(ledger().method());
        order.offline().setOfflinePayment(ledger().withUsed(order.total()));
        return true;
    }

    private void change(OfflinePayment next) {
        new DeadlineRules(order, batch).changeHold(() -> order.offline().setOfflinePayment(next));
    }

    private OfflinePayment ledger() {
        return Objects.requireNonNull(order.offlinePayment());
    }

    /// @param within the merchant's time to pay with this method
    /// @param code the pick-up code that the customer shows in the store
    /// @param fulfilment the chosen pick-up or delivery; null keeps the current one
    /// @param expectedTotal the most that the customer agrees to, in minor units; null accepts any
    ///   total
    public record Choice(
            PaymentMethod method,
            Duration within,
            String code,
            @Nullable Fulfilment fulfilment,
            @Nullable String termsVersion,
            @Nullable Integer confirmedAge,
            @Nullable Long expectedTotal) {}

    /// @param id the client-generated entry ID, which makes retries idempotent
    /// @param by the name of the member of staff
    /// @param bookedOn the bank's booking date; null for an entry that staff entered manually
    public record NewEntry(
            UUID id,
            MoneyEntry.Kind kind,
            MoneyEntry.Means means,
            long amount,
            String by,
            @Nullable LocalDate bookedOn) {

        public NewEntry(
                UUID id, MoneyEntry.Kind kind, MoneyEntry.Means means, long amount, String by) {
            this(id, kind, means, amount, by, null);
        }

        MoneyEntry at(Instant now) {
            return MoneyEntry.recorded(id, kind, means, amount, by, now, bookedOn);
        }
    }
}
