package com.winemall.order.orders.refunds;

import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.starter.web.Caller;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A refund on an order.
///
/// @param id the refund ID
/// @param amount the refund amount, in minor units of the shop's currency
/// @param delivery the part of the amount that refunds delivery, in minor units of the shop's
///   currency; absent if there is none
/// @param status the overall status: `PENDING` until the customer has been repaid
/// @param state the processing state. `ACCEPTED`: in progress at the provider. `HELD`: blocked by a
///   dispute or an order in doubt. `DUE`: staff must repay an offline payment. `SETTLED`: paid
///   manually. `SET_OFF`: offset against an unpaid balance. `CHARGED_BACK`: repaid by a chargeback
/// @param settlement how staff paid a manually settled refund
/// @param reason the internal note; staff only
/// @param message the message from staff to the customer
/// @param lines the refunded items
/// @param requestedAt when the refund was requested
/// @param refundedAt when the refund was completed
/// @param runningTotal the sum of this refund and those before it; present in an order's list
@RecordBuilder
public record RefundView(
        UUID id,
        long amount,
        @Nullable Long delivery,
        Status status,
        RefundState state,
        @Nullable String settlement,
        @Nullable String reason,
        @Nullable String message,
        List<RefundLine> lines,
        Instant requestedAt,
        @Nullable Instant refundedAt,
        @Nullable RefundTotal runningTotal)
        implements RefundViewBuilder.With {

    static List<RefundView> withRunningTotals(List<RefundView> refunds) {
        List<RefundView> summed = new ArrayList<>();
        var total = new RefundTotal(0, 0);
        for (var refund : refunds) {
            total =
                    new RefundTotal(
                            total.amount() + refund.amount(),
                            total.delivery() + Objects.requireNonNullElse(refund.delivery(), 0L));
            summed.add(refund.withRunningTotal(total));
        }
        return summed;
    }

    /// Shows an adjustment with the amount 0. There is nothing to pay back, so it counts as
    /// refunded.
    ///
    /// @throws IllegalStateException if it has another amount
    static RefundView withoutMoney(Adjustment adjustment) {
        if (adjustment.amount() != 0) {
            throw new IllegalStateException(
                    "adjustment " + adjustment.id() + " has an amount, but no refund");
        }
        return new RefundView(
                adjustment.id().value(),
                adjustment.amount(),
                deliveryOf(adjustment),
                Status.REFUNDED,
                RefundState.REFUNDED,
                null,
                adjustment.reason(),
                adjustment.message(),
                linesOf(adjustment),
                adjustment.requestedAt(),
                null,
                null);
    }

    /// @param adjustment the adjustment, or null for an ended order's final refund
    public static RefundView of(Refund refund, @Nullable Adjustment adjustment, Caller reader) {
        boolean isPaid = refund.state().isPaid();
        return new RefundView(
                refund.id(),
                refund.amount(),
                deliveryOf(adjustment),
                isPaid ? Status.REFUNDED : Status.PENDING,
                refund.state(),
                refund.settlement(),
                adjustment != null && reader.isStaff() ? adjustment.reason() : null,
                adjustment == null ? null : adjustment.message(),
                adjustment == null ? List.of() : linesOf(adjustment),
                refund.requestedAt(),
                isPaid ? refund.since() : null,
                null);
    }

    private static @Nullable Long deliveryOf(@Nullable Adjustment adjustment) {
        return adjustment == null || adjustment.delivery() == 0 ? null : adjustment.delivery();
    }

    private static List<RefundLine> linesOf(Adjustment adjustment) {
        return adjustment.removed().stream()
                .map(line ->
                        new RefundLine(
                                line.productId(),
                                line.title() == null ? null : line.title().en(),
                                line.quantity()))
                .toList();
    }

    public enum Status {
        /// The customer does not have the money yet.
        PENDING,
        REFUNDED
    }

    /// The sum of some refunds.
    ///
    /// @param amount the refunded amount, in minor units of the shop's currency
    /// @param delivery the part of it that refunds delivery, in minor units of the shop's currency
    public record RefundTotal(long amount, long delivery) {}

    /// A refunded line item.
    ///
    /// @param productId the product ID
    /// @param name the wine's name
    /// @param quantity the number of units refunded
    public record RefundLine(ProductId productId, @Nullable String name, int quantity) {}
}
