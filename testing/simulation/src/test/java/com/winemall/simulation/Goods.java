package com.winemall.simulation;

import com.winemall.contracts.CancelReason;
import com.winemall.order.orders.core.order.Order;
import java.util.List;
import java.util.stream.IntStream;

/// What a customer has of one order, and its price by the merchant's own arithmetic.
///
/// @param missing the bottles missing through the shop's fault, which count towards all minimums
record Goods(OrderNotes notes, Bottles kept, Bottles missing) {

    /// An order can also end without an action that takes its bottles out, for example with its
    /// account.
    static Goods of(OrderNotes notes, Order order) {
        if (!order.status().isEnded()) {
            return new Goods(notes, notes.kept, notes.takenOutByShop);
        }
        return new Goods(
                notes,
                Bottles.NONE,
                order.progress().reason() == CancelReason.CUSTOMER_REQUEST
                        ? notes.takenOutByShop
                        : notes.wanted());
    }

    Bottles wanted() {
        return kept.plus(missing);
    }

    long price() {
        return notes.priceOf(kept, wanted(), notes.coupon.on(wanted()) > 0);
    }

    /// Returns what the customer would have after giving up all, some or none of the same paid
    /// bottles.
    List<Goods> withFewerGivenUp() {
        var givenUp = notes.bought.wanted().minus(wanted());
        var all = List.of(kept);
        for (var wine : givenUp.wines()) {
            all =
                    all.stream()
                            .flatMap(it ->
                                    IntStream.rangeClosed(0, givenUp.count(wine))
                                            .mapToObj(more -> it.with(wine, more)))
                            .toList();
        }
        return all.stream().map(it -> new Goods(notes, it, missing)).toList();
    }

    @Override
    public String toString() {
        return kept.toString();
    }
}
