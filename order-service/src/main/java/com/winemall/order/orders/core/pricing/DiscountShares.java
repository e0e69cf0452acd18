package com.winemall.order.orders.core.pricing;

import com.winemall.contracts.ProductId;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/// Prorates a discount across lines by price. The split is deterministic, and the shares sum
/// exactly to the discount.
public final class DiscountShares {

    private DiscountShares() {}

    /// @param discount the additional discount in minor units, at most the price of all lines
    public static List<LineItem> add(List<LineItem> lines, long discount) {
        return split(lines, discount, LineItem::price, LineItem::plusCouponShare);
    }

    /// Like [#add], for a promo code that is limited to some wines.
    ///
    /// @param discount at most the price of these wines
    static List<LineItem> add(List<LineItem> lines, long discount, Collection<ProductId> wines) {
        return split(
                lines,
                discount,
                it -> wines.contains(it.productId()) ? it.price() : 0,
                LineItem::plusCouponShare);
    }

    /// Like [#add], for a saving that no single line has earned.
    public static List<LineItem> addSaving(List<LineItem> lines, long amount) {
        return split(lines, amount, LineItem::price, LineItem::plusSaving);
    }

    /// Like [#add], for an amount that staff refund for the whole order.
    public static List<LineItem> addGoodwill(List<LineItem> lines, long amount) {
        return split(lines, amount, LineItem::price, LineItem::plusGoodwill);
    }

    /// Takes a part of the coupon's discount away again, in proportion to what each line can lose.
    public static List<LineItem> remove(
            List<LineItem> lines, long discount, ToLongFunction<LineItem> atStake) {
        return split(lines, discount, atStake, (line, part) -> line.plusCouponShare(-part));
    }

    /// Splits an amount by weight. If no line has any, there are no shares.
    public static List<Deferral.Share> prorate(
            List<LineItem> lines, long amount, ToLongFunction<LineItem> weight) {
        return lines.stream().mapToLong(weight).sum() == 0
                ? List.of()
                : parts(
                        lines,
                        amount,
                        weight,
                        (it, part) -> new Deferral.Share(it.productId(), part));
    }

    private static List<LineItem> split(
            List<LineItem> lines,
            long amount,
            ToLongFunction<LineItem> weight,
            BiFunction<LineItem, Long, LineItem> withPart) {
        if (amount == 0) {
            return lines;
        }
        long all = lines.stream().mapToLong(weight).sum();
        if (amount < 0 || amount > all) {
            throw new IllegalArgumentException("no discount of %d on %d".formatted(amount, all));
        }
        return parts(lines, amount, weight, withPart);
    }

    private static <T> List<T> parts(
            List<LineItem> lines,
            long amount,
            ToLongFunction<LineItem> weight,
            BiFunction<LineItem, Long, T> withPart) {
        long all = lines.stream().mapToLong(weight).sum();
        List<T> changed = new ArrayList<>(lines.size());
        long cumulativeWeight = 0;
        long cumulativeAmount = 0;
        for (var line : lines) {
            // The running total is rounded instead of each share, so no remainder is left at the
            // end.
            cumulativeWeight += weight.applyAsLong(line);
            long next = part(amount, cumulativeWeight, all);
            changed.add(withPart.apply(line, next - cumulativeAmount));
            cumulativeAmount = next;
        }
        return changed;
    }

    private static long part(long discount, long price, long all) {
        return BigInteger.valueOf(discount)
                .multiply(BigInteger.valueOf(price))
                .divide(BigInteger.valueOf(all))
                .longValueExact();
    }
}
