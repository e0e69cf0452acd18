package com.winemall.orchestrator.audit.rules;

import com.winemall.orchestrator.saga.SagaState;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// One service's data about one order.
public sealed interface Fact {

    UUID orderId();

    /// When it last changed.
    Instant since();

    /// @param units the total units on all lines; 0 until stock is reserved
    /// @param usesCoupon whether a coupon lowers its price
    record OrderFact(
            UUID orderId,
            String status,
            @Nullable String reason,
            int units,
            Instant since,
            boolean usesCoupon)
            implements Fact {

        static final Set<String> CANCELLATION_EMAILS =
                Set.of("OUT_OF_STOCK", "ORDER_TIMED_OUT", "ORDER_CANCELED", "REPLACEMENT_CANCELED");

        private static final Set<String> ENDED = Set.of("STOCK_OUT", "TIMEOUT", "CANCELLED");
        private static final Set<String> PAID =
                Set.of("PREPARING", "SHIPPING", "DELIVERED", "READY", "COLLECTED");

        boolean isEnded() {
            return ENDED.contains(status);
        }

        boolean isBeingPaid() {
            return status.equals("PAYING");
        }

        boolean isPaid() {
            return PAID.contains(status);
        }

        /// The email kinds of which the customer must have at least one.
        Set<String> expectedEmails() {
            if (isEnded()) {
                return CANCELLATION_EMAILS;
            }
            if (isPaid()) {
                return Set.of("ORDER_PAID", "ORDER_SHIPPED", "ORDER_REFUNDED");
            }
            return status.equals("NOTPAYED")
                    ? Set.of("PAYMENT_REQUEST", "RESERVED_AFTER_WAIT")
                    : Set.of();
        }
    }

    /// The money of a paid order, in minor units.
    ///
    /// @param booked its payment, less the refunds that were made
    /// @param unbooked the refunds that were granted and have no booking, because they are in
    ///   progress, have failed, or were overtaken by a chargeback
    /// @param owed the amount due for the wine that the customer keeps
    record Balance(UUID orderId, long booked, long unbooked, long owed, Instant since)
            implements Fact {}

    /// @param state the hold state: HELD, COMMITTED or BACKORDERED, or MIXED if the lines differ
    /// @param units the order's units, excluding removed ones
    record LiveHold(UUID orderId, String state, int units, Instant since) implements Fact {

        boolean isCommitted() {
            return state.equals("COMMITTED");
        }
    }

    record LiveRedemption(UUID orderId, Instant since) implements Fact {}

    /// @param kinds the kinds of the order's emails, whether sent or not
    record OrderEmails(UUID orderId, Set<String> kinds, Instant since) implements Fact {}

    record SagaFact(UUID orderId, SagaState state, Instant since) implements Fact {}
}
