package com.winemall.order.orders.core.returns;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReturnReason;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Bottles of an order that the customer gives back. If only a part of them is received or
/// refunded, that part keeps the id, and the others become a withdrawal of their own.
///
/// @param settledAt when they were refunded, or the request ended without that
/// @param refundedInAdvance whether they were refunded, and staff still wait for them
/// @param deduction what staff did not refund when they received them, in minor units
/// @param reason as the customer has stated it, or as staff have corrected it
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
        ReturnReason reason) {

    static Withdrawal requested(
            UUID id,
            OrderId order,
            PricedLine line,
            int quantity,
            ReturnReason reason,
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
                reason);
    }

    /// Returns whether staff wait for the bottles.
    public boolean awaitsBottles() {
        return status == Status.REQUESTED || refundedInAdvance;
    }

    public OrderLine units() {
        return new OrderLine(productId, quantity);
    }

    Withdrawal part(UUID partId, int units) {
        return new Withdrawal(
                partId,
                orderId,
                productId,
                name,
                units,
                status,
                requestedAt,
                settledAt,
                refundedInAdvance,
                deduction,
                reason);
    }

    /// @param found by staff; null keeps the reason
    Withdrawal corrected(@Nullable ReturnReason found) {
        return new Withdrawal(
                id,
                orderId,
                productId,
                name,
                quantity,
                status,
                requestedAt,
                settledAt,
                refundedInAdvance,
                deduction,
                Objects.requireNonNullElse(found, reason));
    }

    Withdrawal refunded(boolean inAdvance, long deducted, Instant now) {
        return new Withdrawal(
                id,
                orderId,
                productId,
                name,
                quantity,
                Status.REFUNDED,
                requestedAt,
                Objects.requireNonNullElse(settledAt, now),
                inAdvance,
                deducted,
                reason);
    }

    /// Returns this withdrawal once staff no longer wait for its bottles. A refund stays.
    Withdrawal ended(Instant now) {
        return refundedInAdvance
                ? refunded(false, 0, now)
                : new Withdrawal(
                        id,
                        orderId,
                        productId,
                        name,
                        quantity,
                        Status.ENDED,
                        requestedAt,
                        now,
                        false,
                        0,
                        reason);
    }

    public enum Status {
        /// Staff do not have the bottles yet, and have not refunded them.
        REQUESTED,
        REFUNDED,
        /// The customer keeps the bottles, or they could not be taken back.
        ENDED
    }

    /// What staff record when bottles have come back.
    ///
    /// @param quantity null for all that were announced
    /// @param deduction from their refund, in minor units
    /// @param restock whether they are sold again
    /// @param message for the customer, with the refund
    /// @param reason null for the one that the customer has stated
    public record Receipt(
            @Nullable Integer quantity,
            long deduction,
            boolean restock,
            @Nullable String message,
            @Nullable ReturnReason reason) {}
}
