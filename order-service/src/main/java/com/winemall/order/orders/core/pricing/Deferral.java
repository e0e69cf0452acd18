package com.winemall.order.orders.core.pricing;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import java.util.List;
import java.util.stream.Stream;

/// The discount and the delivery cost that an order would be charged if its customer kept the units
/// that are still awaiting return (ADR 82). Amounts are in minor units.
///
/// @param discounts the discounts that the awaited units keep; a wine may have several
public record Deferral(List<Share> discounts, long delivery) {

    public static final Deferral NONE = new Deferral(List.of(), 0);

    public Deferral {
        discounts = discounts.stream().filter(it -> it.amount() > 0).toList();
    }

    public long discountOf(ProductId wine) {
        return discounts.stream()
                .filter(it -> it.productId().equals(wine))
                .mapToLong(Share::amount)
                .sum();
    }

    public long total() {
        return discounts.stream().mapToLong(Share::amount).sum() + delivery;
    }

    public Deferral plus(List<Share> more) {
        return new Deferral(Stream.concat(discounts.stream(), more.stream()).toList(), delivery);
    }

    public Deferral withDelivery(long cost) {
        return new Deferral(discounts, cost);
    }

    /// Returns the part that stays when fewer units are awaited. The delivery stays with the last.
    public Deferral reduced(List<OrderLine> from, List<OrderLine> to) {
        return new Deferral(
                discounts.stream().map(it -> it.reduced(from, to)).toList(),
                to.isEmpty() ? 0 : delivery);
    }

    public record Share(ProductId productId, long amount) {

        private Share reduced(List<OrderLine> from, List<OrderLine> to) {
            int left = OrderLine.quantityOf(productId, to);
            return new Share(
                    productId,
                    left == 0
                            ? 0
                            : Math.multiplyExact(amount, left)
                                    / OrderLine.quantityOf(productId, from));
        }
    }
}
