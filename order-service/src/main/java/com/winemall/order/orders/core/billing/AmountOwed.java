package com.winemall.order.orders.core.billing;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.Bill;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The amount that an order owes, in minor units. [Box] computes it.
///
/// @param bill the bill; without units if the order has ended
/// @param deducted the amount that staff withheld from refunds
public record AmountOwed(Bill bill, long deducted) {

    /// @param box all orders of a box in any status, or one order that travels alone
    public static Map<OrderId, AmountOwed> of(List<Order> box) {
        return ofBilled(box.stream().map(BilledOrder::of).toList());
    }

    /// See [#of].
    public static Map<OrderId, AmountOwed> ofBilled(List<BilledOrder> box) {
        var owed = Box.ofBilled(box).owed();
        return box.stream()
                .collect(
                        Collectors.toMap(
                                BilledOrder::id,
                                it ->
                                        new AmountOwed(
                                                owed.member(it.id()).bill(),
                                                it.status().isEnded()
                                                        ? 0
                                                        : it.billing().basis().deducted())));
    }

    /// Returns what a further order would add to the delivery cost of a box.
    ///
    /// @param subtotal the list price of its bottles, in minor units
    public static long addedDelivery(List<Order> box, Bottles bottles, long subtotal) {
        return Box.of(box).increaseBy(new UnitTotals(subtotal, bottles.count(), 0, 0));
    }

    /// For a paid order, this is its payment less all its refunds.
    public long amount() {
        return bill.total() + deducted;
    }
}
