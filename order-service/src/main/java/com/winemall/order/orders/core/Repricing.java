package com.winemall.order.orders.core;

/// By how much the rest of an order becomes dearer because it no longer reaches its [Thresholds],
/// in minor units.
///
/// @param shortfall what the rest of a paid order would cost beyond what is paid for the order now.
///   It is not part of the other two amounts, because the shop asks for no second payment
public record Repricing(long discountLost, long deliveryCostAdded, long shortfall) {

    static final Repricing NONE = new Repricing(0, 0, 0);

    /// @param most by how much the rest can become dearer
    static Repricing of(Bill rest, Thresholds thresholds, long most) {
        long discount = thresholds.unearnedDiscount(rest);
        long delivery = thresholds.unearnedDelivery(rest);
        long lost = Math.min(discount, most);
        long added = Math.min(delivery, most - lost);
        return new Repricing(lost, added, discount + delivery - lost - added);
    }

    long amount() {
        return discountLost + deliveryCostAdded;
    }
}
