package com.winemall.order.orders.core.rules;

import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.billing.AdjustmentId;
import com.winemall.order.orders.core.billing.BillChange;
import com.winemall.order.orders.core.billing.Box;
import com.winemall.order.orders.core.billing.BoxMember;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.Refund;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/// Stores the bills that [Box] computes, and refunds each order any decrease.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
record BillingRules(Order order, OrderBatch batch) {

    /// Returns this order's box as it is now. Its other orders are locked from now on.
    Box box() {
        return Box.of(
                Stream.concat(Stream.of(order), batch.othersInBoxOf(order).stream()).toList());
    }

    /// Called when the order joins a box, and when its payment succeeds or fails.
    void repriceBox() {
        if (order.handover().boxId() != null) {
            var before = box();
            settleAll(before, before.after(before.member(order.id())));
        }
    }

    /// Called when the box will be collected after all.
    void refundDelivery() {
        var before = box();
        var first = before.member(before.first());
        settleAll(before, before.after(first.with(first.basis().withSent(false))));
    }

    /// Called when the box goes to a zone with a lower rate.
    void lowerDeliveryRate(DeliveryRate rate) {
        var before = box();
        batch.order(before.first()).setDeliveryRate(rate);
        var lowered = box();
        settleAll(before, lowered.after(lowered.member(order.id())));
    }

    private void settleAll(Box before, Box after) {
        settleOthers(before, after);
        settle(before, after);
    }

    /// Called before the order ends. It keeps its bill and is refunded in full, except that a
    /// customer's own cancellation may retain the delivery cost for the rest of its box.
    void orderEnds(boolean isCustomersChoice) {
        if (!order.status().isPaid()) {
            return;
        }
        var before = box();
        var member = before.member(order.id());
        var units = order.bill().remainingLines().stream().map(LineItem::toOrderLine).toList();
        var after =
                before.after(
                        isCustomersChoice
                                ? member.without(units, units)
                                : member.without(units, List.of()).with(member.bill().emptied()));
        order.changeBilling(billing -> billing.withBasis(after.member(order.id()).basis()));
        order.changeBilling(
                billing -> billing.withKeptForBox(after.member(order.id()).bill().total()));
        settleOthers(before, after);
    }

    void settleOthers(Box before, Box after) {
        for (var member : after.members()) {
            if (!member.id().equals(order.id())) {
                new BillingRules(batch.order(member.id()), batch).settle(before, after);
            }
        }
    }

    /// Applies a change of the box that leaves this order its units.
    private void settle(Box before, Box after) {
        if (!after.member(order.id()).equals(before.member(order.id()))) {
            store(after.member(order.id()));
            var difference = BillChange.between(order.id(), before, after);
            if (difference.refund() > 0) {
                batch.adjustments.put(refund(difference, List.of()));
            }
        }
    }

    void store(BoxMember owed) {
        order.changeBilling(billing -> billing.withBasis(owed.basis()));
        if (order.status().isEnded()) {
            order.changeBilling(billing -> billing.withKeptForBox(owed.bill().total()));
        } else {
            order.setBill(owed.bill());
        }
    }

    /// Requests the refund of a difference, and returns its adjustment for the caller to store.
    Adjustment refund(BillChange difference, List<LineItem> removed) {
        var id = new AdjustmentId(batch.ids.get());
        long amount = difference.refund();
        if (amount > 0) {
            var payment = Objects.requireNonNull(batch.payments.find(order));
            if (order.status().isDispatched()
                    && amount == payment.refundableAmount()
                    && !order.billing().basis().keepsUnitsWithoutGoodwill()) {
                order.changeBilling(billing -> billing.withRefunded(true));
            }
            batch.payments.put(payment.partlyRefunded(amount, batch.now));
            requestRefund(id.value(), amount);
        }
        return Adjustment.requested(id, order, difference, removed, batch.now);
    }

    /// Requests a refund. Idempotent by refund ID.
    ///
    /// @param amount the amount in minor units; 0 needs no refund
    void requestRefund(UUID id, long amount) {
        if (amount > 0 && batch.refunds.of(order).stream().noneMatch(it -> it.id().equals(id))) {
            var refund =
                    Refund.requested(
                            id, order.id(), amount, batch.now, batch.now.plus(Refund.LEASE));
            if (Objects.requireNonNull(batch.payments.find(order)).isOffline()) {
                batch.refunds.put(refund.dueFromStaff(batch.now));
                new CorrectionRules(order, batch).reconcileBalance();
            } else {
                batch.requestedRefunds.add(batch.refunds.put(refund));
            }
        }
    }
}
