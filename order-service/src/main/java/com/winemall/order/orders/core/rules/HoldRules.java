package com.winemall.order.orders.core.rules;

import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import org.jspecify.annotations.Nullable;

/// Places and releases each [FulfilmentHold]. `ActionTable` has the actions that it blocks.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record HoldRules(Order order, OrderBatch batch) {

    /// Puts an order on hold for review that is paid and in the shop, or awaits an offline payment.
    public Outcome holdForReview() {
        if (!order.holds().heldForReview()
                && (order.status().isInShop() || order.offline().isAwaited())) {
            change(() -> order.changeHolds(it -> it.withHeldForReview(true)));
        }
        return new Outcome.Done(order);
    }

    /// Puts an order on hold that can still leave the shop.
    public void holdForBlockedMailbox() {
        if (!order.holds().heldForBlockedMailbox()
                && !order.status().isEnded()
                && !order.status().isDispatched()) {
            change(() -> order.changeHolds(it -> it.withHeldForBlockedMailbox(true)));
        }
    }

    /// Holds an unpaid order whose customer has sent the withdrawal form. It can have no return
    /// yet, and must not leave the shop if its money still arrives.
    public void holdForStatement() {
        if (order.status().awaitsSagaOutcome() || order.status().awaitsPayment()) {
            setHeldForWithdrawal(true);
        }
    }

    /// Ends the hold that staff see, if it waits for their decision. Every other hold stays.
    public Outcome endReview() {
        var remaining = order.holds().released(order.hold());
        if (!remaining.equals(order.holds())) {
            change(() -> order.changeHolds(_ -> remaining));
        }
        return new Outcome.Done(order);
    }

    /// Ends the hold [FulfilmentHold#POSTPONED] if its day has come.
    public void endPostponementIfDue() {
        var until = order.holds().postponedUntil();
        if (until != null && !until.isAfter(batch.now)) {
            order.dispatch().postponeUntil(null);
        }
    }

    /// Starts or ends the hold [FulfilmentHold#SHORT].
    public void setShort(boolean isShort) {
        if (order.holds().isShort() != isShort) {
            change(() -> order.changeHolds(it -> it.withIsShort(isShort)));
        }
    }

    /// Starts or ends the hold [FulfilmentHold#WITHDRAWAL].
    void setHeldForWithdrawal(boolean isHeld) {
        if (order.holds().heldForWithdrawal() != isHeld) {
            change(() -> order.changeHolds(it -> it.withHeldForWithdrawal(isHeld)));
        }
    }

    /// Starts or ends the hold [FulfilmentHold#REDIRECTED].
    void setHeldForRedirection(boolean isHeld) {
        if (order.holds().heldForRedirection() != isHeld) {
            change(() -> order.changeHolds(it -> it.withHeldForRedirection(isHeld)));
        }
    }

    /// Starts or ends the hold [FulfilmentHold#IN_DOUBT].
    public void setInDoubt(boolean inDoubt) {
        if (order.holds().inDoubt() != inDoubt) {
            change(() -> order.setInDoubt(inDoubt));
        }
    }

    /// Sets or clears `Holds.paymentHold`. An order that was paid with a test payment always keeps
    /// that hold.
    ///
    /// @param hold the hold; null to clear it
    void setPaymentHold(@Nullable FulfilmentHold hold) {
        var next =
                order.holds().paymentHold() == FulfilmentHold.TEST_PAYMENT
                        ? order.holds().paymentHold()
                        : hold;
        change(() -> order.changeHolds(it -> it.withPaymentHold(next)));
    }

    private void change(Runnable ofHold) {
        new DeadlineRules(order, batch).changeHold(ofHold);
    }
}
