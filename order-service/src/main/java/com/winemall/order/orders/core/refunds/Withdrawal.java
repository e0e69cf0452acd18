package com.winemall.order.orders.core.refunds;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.PricedLine;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A line of a return: units of one wine. If only some of them are received or refunded, they keep
/// this ID and the remainder becomes another line.
///
/// @param id the line ID
/// @param returnId the ID of the return that has this line
/// @param orderId the order ID
/// @param productId the product ID
/// @param name the wine's name
/// @param quantity the number of units
/// @param status the line status. `ENDED` means closed without a refund
/// @param requestedAt when the return was requested
/// @param settledAt when the return was refunded or closed
/// @param refundedInAdvance whether the units were refunded and have not yet been received
/// @param deduction the amount withheld from the refund, in minor units of the shop's currency. If
///   several lines were received together, the first has all of it
/// @param waived the discount and delivery cost that the shop gave up because these units did not
///   follow an earlier part, in minor units of the shop's currency. If several lines were closed
///   together, the first has all of it
/// @param reason the return reason, as given by the customer or corrected by staff
/// @param late whether it was requested after the withdrawal period, so that staff may decline it
@RecordBuilder
public record Withdrawal(
        UUID id,
        UUID returnId,
        OrderId orderId,
        ProductId productId,
        String name,
        int quantity,
        Status status,
        Instant requestedAt,
        @Nullable Instant settledAt,
        boolean refundedInAdvance,
        long deduction,
        long waived,
        WithdrawalReason reason,
        boolean late)
        implements WithdrawalBuilder.With {

    public static Withdrawal requested(
            UUID id,
            UUID returnId,
            OrderId order,
            PricedLine line,
            int quantity,
            WithdrawalReason reason,
            boolean late,
            Instant now) {
        return new Withdrawal(
                id,
                returnId,
                order,
                line.productId(),
                line.title().en(),
                quantity,
                Status.REQUESTED,
                now,
                null,
                false,
                0,
                0,
                reason,
                late);
    }

    /// Returns whether staff wait for the bottles.
    public boolean awaitsBottles() {
        return status == Status.REQUESTED || refundedInAdvance;
    }

    public boolean wasEndedAt(Instant time) {
        return status == Status.ENDED && time.equals(settledAt);
    }

    public OrderLine units() {
        return new OrderLine(productId, quantity);
    }

    public static List<OrderLine> unitsOf(List<Withdrawal> lines) {
        return lines.stream().map(Withdrawal::units).toList();
    }

    public Withdrawal part(UUID partId, int units) {
        return with().id(partId).quantity(units).build();
    }

    /// @param found the reason determined by staff; null keeps the current one
    public Withdrawal corrected(@Nullable WithdrawalReason found) {
        return withReason(Objects.requireNonNullElse(found, reason));
    }

    public Withdrawal refunded(boolean inAdvance, long deducted, Instant now) {
        return with().status(Status.REFUNDED)
                .settledAt(Objects.requireNonNullElse(settledAt, now))
                .refundedInAdvance(inAdvance)
                .deduction(deducted)
                .build();
    }

    /// Returns this withdrawal once staff no longer wait for its bottles. A refund stays.
    public Withdrawal ended(Instant now) {
        return refundedInAdvance
                ? refunded(false, 0, now)
                : with().status(Status.ENDED)
                        .settledAt(now)
                        .refundedInAdvance(false)
                        .deduction(0)
                        .build();
    }

    public enum Status {
        /// Staff do not have the bottles yet, and have not refunded them.
        REQUESTED,
        REFUNDED,
        /// The customer keeps the bottles, or they could not be accepted.
        ENDED
    }
}
