package com.winemall.order.backoffice.statement;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.PaymentMethod;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A movement of money, with what it was for. Amounts are in minor units and include VAT. Amounts
/// and units are negative if the money left the shop. An order's bookings are only ever added to: a
/// booking keeps its lines, its rate and its country.
///
/// @param saleId the release or allocation of the order, if it has one
/// @param reference the provider's own id of the payment
/// @param country the destination country at the time; null for pick-ups and orders without an
///   address
/// @param vatPercent the VAT rate, or null if none was configured, in which case the VAT is 0
/// @param hasZoneVat whether the VAT is that of a delivery zone, and not the shop's own
/// @param isExport whether the order is free of VAT because it is exported; its rate is then 0
/// @param lines the difference between what the shop had kept for each wine before, and after
public record Booking(
        Instant at,
        Kind kind,
        OrderId orderId,
        CustomerId customerId,
        @Nullable SaleId saleId,
        @Nullable String reference,
        PaymentMethod method,
        @Nullable String country,
        @Nullable BigDecimal vatPercent,
        boolean hasZoneVat,
        boolean isExport,
        List<Line> lines) {

    /// Returns the name under which its invoice or credit note is stored. Two bookings of an order
    /// can have the same name, and then get their documents in turn.
    public String name() {
        return kind + " " + at;
    }

    public long amount() {
        return lines.stream().mapToLong(Line::amount).sum();
    }

    public long vat() {
        return lines.stream().mapToLong(Line::vat).sum();
    }

    /// Returns the country whose VAT is booked, or to which the order is exported. A parcel abroad
    /// has the VAT of the shop's country unless its zone had another.
    public String taxingCountry(String shopCountry) {
        return Objects.requireNonNullElse(zoneCountry(), shopCountry);
    }

    /// Like [#taxingCountry], with null for the shop's country.
    public @Nullable String zoneCountry() {
        return hasZoneVat ? country : null;
    }

    public enum Kind {
        PAYMENT,

        /// Reverses a payment whose money staff had recorded by mistake, less its refunds. No money
        /// has moved. If the money arrives after all, that is a further payment.
        CORRECTION,

        /// The provider has confirmed a refund. The amount is positive if the customer's bank sent
        /// the refund back.
        REFUND,

        /// Staff paid the refund, so it is not in the provider's ledger.
        REFUND_BY_STAFF,

        /// A dispute was lost. It is listed on the day on which the shop learnt of the decision.
        CHARGEBACK,

        /// Reverses the retained amount of a paid order whose country or rate of VAT has changed,
        /// at the former rate. No money has moved, and a [#REBOOKING] follows at the same time.
        REVERSAL,

        /// Books what the [#REVERSAL] before it reversed, with the new country and rate.
        REBOOKING;

        /// Returns by how much a booking of this kind changes the number of paid orders.
        public int ordersPaid() {
            return switch (this) {
                case PAYMENT -> 1;
                case CORRECTION -> -1;
                case REFUND, REFUND_BY_STAFF, CHARGEBACK, REVERSAL, REBOOKING -> 0;
            };
        }

        /// Returns whether it is a refund or a chargeback, or reverses one.
        public boolean isReturn() {
            return switch (this) {
                case REFUND, REFUND_BY_STAFF, CHARGEBACK -> true;
                case PAYMENT, CORRECTION, REVERSAL, REBOOKING -> false;
            };
        }
    }

    /// @param vat the VAT in minor units. It can be one minor unit for a zero amount, because VAT
    ///   is rounded per order and another line's refund can shift the rounding
    public record Line(AmountBreakdown.Subject subject, int units, long amount, long vat) {

        public long bottles() {
            return subject instanceof AmountBreakdown.Wine wine
                    ? (long) units * wine.packSize()
                    : 0;
        }

        /// Returns by how much the amount is below the price of the units. That is the share of a
        /// coupon in a payment, and the amount itself in a refund without units.
        public long discount() {
            return subject instanceof AmountBreakdown.Wine wine
                    ? Math.multiplyExact(wine.unitPrice(), units) - amount
                    : 0;
        }
    }
}
