package com.winemall.order.backoffice.statement;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.LineItem;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/// An amount of money, divided among the things that it is for. Amounts are in minor units.
///
/// @param shares the non-empty shares, in line item order
public record AmountBreakdown(Map<Subject, Share> shares) {

    static final AmountBreakdown NONE = new AmountBreakdown(Map.of());

    static AmountBreakdown of(Subject subject, int units, long amount) {
        return units == 0 && amount == 0
                ? NONE
                : new AmountBreakdown(Map.of(subject, new Share(units, amount)));
    }

    /// Returns the units of a bill with their prices after discounts, and its delivery.
    static AmountBreakdown of(Bill bill) {
        return bill.lines().stream()
                .filter(it -> it.title() != null)
                .map(it -> of(Wine.of(it), it.quantity(), it.price()))
                .reduce(NONE, AmountBreakdown::plus)
                .plus(of(NoWine.DELIVERY, 0, bill.deliveryCost()));
    }

    public long total() {
        return shares.values().stream().mapToLong(Share::amount).sum();
    }

    long amountOf(Subject subject) {
        return shareOf(subject).amount();
    }

    Share shareOf(Subject subject) {
        return shares.getOrDefault(subject, Share.EMPTY);
    }

    AmountBreakdown plus(AmountBreakdown other) {
        if (shares.isEmpty() || other.shares.isEmpty()) {
            return shares.isEmpty() ? other : this;
        }
        Map<Subject, Share> sum = new LinkedHashMap<>(shares);
        other.shares.forEach((subject, share) -> sum.merge(subject, share, Share::plus));
        sum.values().removeIf(Share.EMPTY::equals);
        return new AmountBreakdown(sum);
    }

    AmountBreakdown minus(AmountBreakdown other) {
        return plus(other.negated());
    }

    AmountBreakdown negated() {
        Map<Subject, Share> negated = new LinkedHashMap<>();
        shares.forEach((subject, it) -> negated.put(subject, new Share(-it.units(), -it.amount())));
        return new AmountBreakdown(negated);
    }

    /// Returns this split with another total. The difference belongs to [NoWine#OTHER].
    AmountBreakdown withTotal(long amount) {
        return plus(of(NoWine.OTHER, 0, amount - total()));
    }

    /// Divides an amount in proportion to the positive amounts of this split. The result has no
    /// units. The running total is rounded instead of each share, so no remainder is left.
    AmountBreakdown inProportion(long amount) {
        long all = shares.values().stream().mapToLong(it -> Math.max(0, it.amount())).sum();
        var result = NONE;
        long cumulativeWeight = 0;
        for (var share : shares.entrySet()) {
            if (share.getValue().amount() > 0) {
                cumulativeWeight += share.getValue().amount();
                long cumulativeAmount =
                        BigInteger.valueOf(amount)
                                .multiply(BigInteger.valueOf(cumulativeWeight))
                                .divide(BigInteger.valueOf(all))
                                .longValueExact();
                result = result.plus(of(share.getKey(), 0, cumulativeAmount - result.total()));
            }
        }
        return result.withTotal(amount);
    }

    /// The subject of an amount.
    public sealed interface Subject {}

    /// A wine as an order names and prices it.
    ///
    /// @param packSize the bottles in one unit
    public record Wine(ProductId id, LocalizedText title, long unitPrice, int packSize)
            implements Subject {

        static Wine of(LineItem line) {
            return new Wine(
                    line.productId(),
                    line.priced().title(),
                    line.unitPrice(),
                    Objects.requireNonNullElse(line.packSize(), 1));
        }
    }

    public enum NoWine implements Subject {
        DELIVERY,

        /// Money that no line explains, such as a late charge with another amount than the order's.
        OTHER
    }

    /// @param units the number of bottles or cases; 0 for non-wine lines and amount-only refunds
    public record Share(int units, long amount) {

        static final Share EMPTY = new Share(0, 0);

        Share plus(Share other) {
            return new Share(units + other.units, amount + other.amount);
        }
    }
}
