package com.winemall.order.orders.core.rules;

import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import org.jspecify.annotations.Nullable;

/// Places and releases each [FulfilmentHold], and decides whether an order may be fulfilled.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record HoldRules(Order order, OrderBatch batch) {

    /// Puts an order on hold for review that is paid and in the shop, or awaits an offline payment.
    /// If the order is already on hold for another reason, that reason takes precedence.
    public Outcome holdForReview() {
        if (order.storedHold() == null
                && (order.status().isInShop() || order.offline().isAwaited())) {
            set(FulfilmentHold.REVIEW);
        }
        return new Outcome.Done(order);
    }

    /// Puts an order on hold that can still leave the shop. Any other stored hold takes precedence.
    public void holdForBlockedMailbox() {
        if (order.storedHold() == null
                && !order.status().isEnded()
                && !order.status().isDispatched()) {
            set(FulfilmentHold.BLOCKED_MAILBOX);
        }
    }

    /// Ends a hold that waits for a decision of staff. A hold for any other reason stays.
    public Outcome endReview() {
        if (order.hold() == FulfilmentHold.REVIEW
                || order.hold() == FulfilmentHold.BLOCKED_MAILBOX) {
            set(null);
        } else if (order.hold() == FulfilmentHold.WITHDRAWAL) {
            setHeldForWithdrawal(false);
        }
        return new Outcome.Done(order);
    }

    /// Starts or ends the hold [FulfilmentHold#SHORT].
    public void setShort(boolean isShort) {
        if (order.isShort() != isShort) {
            change(() -> order.setShort(isShort));
        }
    }

    /// Starts or ends the hold [FulfilmentHold#WITHDRAWAL].
    void setHeldForWithdrawal(boolean isHeld) {
        if (order.isHeldForWithdrawal() != isHeld) {
            change(() -> order.setHeldForWithdrawal(isHeld));
        }
    }

    /// Starts or ends the hold [FulfilmentHold#IN_DOUBT].
    public void setInDoubt(boolean inDoubt) {
        if (order.isInDoubt() != inDoubt) {
            change(() -> order.setInDoubt(inDoubt));
        }
    }

    /// Sets or clears the stored hold. An order that was paid with a test payment always keeps that
    /// hold.
    ///
    /// @param hold the hold; null to clear it
    void set(@Nullable FulfilmentHold hold) {
        var next = order.storedHold() == FulfilmentHold.TEST_PAYMENT ? order.storedHold() : hold;
        change(() -> order.setHold(next));
    }

    private void change(Runnable ofHold) {
        new DeadlineRules(order, batch).changeHold(ofHold);
    }

    /// Returns why the bottles of a paid order must stay in the shop, or null if they can leave.
    @Nullable Outcome dispatchRejection() {
        return order.hold() == null ? rejectionIgnoringHold() : new Outcome.OnHold(order.hold());
    }

    @Nullable Outcome rejectionIgnoringHold() {
        if (batch.isShippingStopped()) {
            return new Outcome.ShippingStopped();
        }
        if (new ReplacementRules(order, batch).isNoLongerPaidFor()) {
            return new Outcome.ReplacementNotPaidFor();
        }
        // The box may have been filled before units were cancelled or refunded.
        return order.handover().contentsChangedAt() == null
                ? null
                : new Outcome.ContentsNotChecked();
    }
}
