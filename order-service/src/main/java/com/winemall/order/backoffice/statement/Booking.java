package com.winemall.order.backoffice.statement;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A movement of money, with what it was for. Amounts are in minor units and include VAT. Amounts
/// and units are negative if the money left the shop.
///
/// @param saleId the release or allocation of the order, if it has one
/// @param reference the provider's own id of the payment
/// @param vatPercent the rate that the order keeps; null if it has none, and then its VAT is 0
public record Booking(
        Instant at,
        Kind kind,
        OrderId orderId,
        CustomerId customerId,
        @Nullable SaleId saleId,
        @Nullable String reference,
        @Nullable BigDecimal vatPercent,
        Split split) {

    public long amount() {
        return split.total();
    }

    public long vat() {
        return new IncludedVat(vatPercent).add(amount());
    }

    /// Returns the shares with their parts of [#vat].
    public List<Line> lines() {
        var vat = new IncludedVat(vatPercent);
        List<Line> lines = new ArrayList<>();
        split.shares()
                .forEach((subject, it) ->
                        lines.add(
                                new Line(subject, it.units(), it.amount(), vat.add(it.amount()))));
        return lines;
    }

    public enum Kind {
        PAYMENT,

        /// The provider has confirmed a refund. The amount is positive if the customer's bank sent
        /// the refund back.
        REFUND,

        /// Staff paid the refund in another way, so it is not in the provider's ledger.
        REFUND_BY_STAFF,

        /// A dispute was lost. It is listed on the day on which the shop learnt of the decision.
        CHARGEBACK
    }

    public record Line(Split.Subject subject, int units, long amount, long vat) {

        public long bottles() {
            return subject instanceof Split.Wine wine ? (long) units * wine.packSize() : 0;
        }

        /// Returns by how much the amount is below the price of the units. That is the share of a
        /// coupon in a payment, and the amount itself in a refund without units.
        public long discount() {
            return subject instanceof Split.Wine wine
                    ? Math.multiplyExact(wine.unitPrice(), units) - amount
                    : 0;
        }
    }
}
