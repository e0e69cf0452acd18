package com.winemall.order.orders.core.refunds;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.PricedLine;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A return. If only some units are received or refunded, they keep this ID and the remainder
/// becomes a separate return.
///
/// @param id the return ID
/// @param orderId the order ID
/// @param productId the product ID
/// @param name the wine's name
/// @param quantity the number of units in the return
/// @param status the return status. `ENDED` means closed without a refund
/// @param requestedAt when the return was requested
/// @param settledAt when the return was refunded or closed
/// @param refundedInAdvance whether the units were refunded and have not yet been received
/// @param deduction the amount withheld from the refund, in minor units of the shop's currency
/// @param reason the return reason, as given by the customer or corrected by staff
/// @param late whether it was requested after the withdrawal period, so that staff may decline it
@RecordBuilder
public record Withdrawal(
        UUID id,
        OrderId orderId,
        ProductId productId,
        String name,
        int quantity,
        Status status,
        Instant requestedAt,
        @Nullable Instant settledAt,
        boolean refundedInAdvance,
        long deduction,
        WithdrawalReason reason,
        boolean late)
        implements WithdrawalBuilder.With {

    public static Withdrawal requested(
            UUID id,
            OrderId order,
            PricedLine line,
            int quantity,
            WithdrawalReason reason,
            boolean late,
            Instant now) {
        return new Withdrawal(
                id,
                order,
                line.productId(),
                line.title().en(),
                quantity,
                Status.REQUESTED,
                now,
                null,
                false,
                0,
                reason,
                late);
    }

    /// Returns whether staff wait for the bottles.
    public boolean awaitsBottles() {
        return status == Status.REQUESTED || refundedInAdvance;
    }

    public OrderLine units() {
        return new OrderLine(productId, quantity);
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

    /// What staff record when they receive returned bottles.
    ///
    /// @param quantity the units received; null for all units of the return
    /// @param deduction the amount withheld from the refund, in minor units
    /// @param restock whether they are sold again
    /// @param message the message sent to the customer with the refund
    /// @param reason the return reason; null keeps the customer's
    public record Receipt(
            @Nullable Integer quantity,
            long deduction,
            boolean restock,
            @Nullable String message,
            @Nullable WithdrawalReason reason) {}
}
