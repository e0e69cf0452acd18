package com.winemall.order.orders.core;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/// Splits a discount among lines in proportion to their prices. The shares add up to the discount
/// exactly, and the same lines always get the same shares.
public final class DiscountShares {

    private DiscountShares() {}

    /// @param discount in minor units, at most the price of all lines; added to what the lines have
    ///   already
    public static List<LineItem> add(List<LineItem> lines, long discount) {
        if (discount == 0) {
            return lines;
        }
        long all = lines.stream().mapToLong(LineItem::price).sum();
        if (discount < 0 || discount > all) {
            throw new IllegalArgumentException("no discount of %d on %d".formatted(discount, all));
        }
        List<LineItem> discounted = new ArrayList<>(lines.size());
        long priceSoFar = 0;
        long discountSoFar = 0;
        for (var line : lines) {
            // The running total is rounded instead of each share, so no remainder is left at the
            // end.
            priceSoFar += line.price();
            long next = part(discount, priceSoFar, all);
            discounted.add(
                    line.with(
                            line.quantity(),
                            line.discount() + next - discountSoFar,
                            line.writtenOff()));
            discountSoFar = next;
        }
        return discounted;
    }

    private static long part(long discount, long price, long all) {
        return BigInteger.valueOf(discount)
                .multiply(BigInteger.valueOf(price))
                .divide(BigInteger.valueOf(all))
                .longValueExact();
    }
}
