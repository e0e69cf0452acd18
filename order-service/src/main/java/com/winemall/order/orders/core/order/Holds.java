package com.winemall.order.orders.core.order;

import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The causes of an order's [FulfilmentHold]s. Each has its own component, so that ending one hold
/// never ends another.
///
/// @param paymentHold `TEST_PAYMENT`, `DISPUTE`, `CHARGEBACK` or null
/// @param inDoubt whether the order's records may be inconsistent, which also blocks refunds
/// @param unitsWithdrawn the units in open returns, which `OrderBatch` counts
/// @param postponedUntil the start of the first day on which the order may ship; null from then on
@RecordBuilder
public record Holds(
        @Nullable FulfilmentHold paymentHold,
        boolean heldForReview,
        boolean heldForBlockedMailbox,
        boolean inDoubt,
        boolean isShort,
        boolean heldForWithdrawal,
        int unitsWithdrawn,
        boolean heldForRedirection,
        @Nullable Instant postponedUntil)
        implements HoldsBuilder.With {

    static final Holds NONE = HoldsBuilder.builder().build();

    /// Returns the hold that takes precedence in this status. Others may remain when it ends.
    public @Nullable FulfilmentHold first(OrderStatus status, boolean isMoneyMissing) {
        var inAnyStatus = inAnyStatus();
        if (inAnyStatus != null) {
            return inAnyStatus;
        }
        if (!status.isPaid()) {
            return heldForWithdrawal && !status.isEnded() ? FulfilmentHold.WITHDRAWAL : null;
        }
        if (inDoubt) {
            return FulfilmentHold.IN_DOUBT;
        }
        if (isShort && status.isInShop()) {
            return FulfilmentHold.SHORT;
        }
        if (heldForWithdrawal && status.isInShop()) {
            return FulfilmentHold.WITHDRAWAL;
        }
        if (heldForRedirection && status == OrderStatus.PREPARING) {
            return FulfilmentHold.REDIRECTED;
        }
        if (isMoneyMissing) {
            return FulfilmentHold.UNPAID;
        }
        return postponedUntil != null && status == OrderStatus.PREPARING
                ? FulfilmentHold.POSTPONED
                : null;
    }

    /// Returns the holds that remain when staff release this one. Only a hold that waits for their
    /// decision ends that way.
    public Holds released(@Nullable FulfilmentHold hold) {
        return switch (hold) {
            case REVIEW -> withHeldForReview(false);
            case BLOCKED_MAILBOX -> withHeldForBlockedMailbox(false);
            case WITHDRAWAL -> withHeldForWithdrawal(false);
            case REDIRECTED -> withHeldForRedirection(false);
            case TEST_PAYMENT, DISPUTE, CHARGEBACK, IN_DOUBT, SHORT, UNPAID, POSTPONED -> this;
            case null -> this;
        };
    }

    /// Like [#first], but without the holds that depend on the order's status.
    public @Nullable FulfilmentHold inAnyStatus() {
        if (paymentHold != null) {
            return paymentHold;
        }
        if (heldForReview) {
            return FulfilmentHold.REVIEW;
        }
        return heldForBlockedMailbox ? FulfilmentHold.BLOCKED_MAILBOX : null;
    }
}
