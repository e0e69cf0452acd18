package com.winemall.simulation;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.AmountFor;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Leaves a customer with the same goods as a box of a [History], for the same reasons, in a shop
/// of its own. It gets there in another way: the orders come in reverse, and lose their bottles
/// before they are paid. Bottles that have to be paid first are refunded one by one.
final class TwinHistory {

    private final SimulatedShop shop = new SimulatedShop();

    TwinHistory(BoxOfGoods box) {
        // Only a customer who has paid can be spared a second payment.
        boolean isSpared = box.mayBeCheaperWithMore();
        Map<OrderNotes, Goods> ends = new LinkedHashMap<>();
        for (var goods : inAnotherSequence(box.orders())) {
            ends.put(
                    buy(isSpared || goods.price() == 0 ? goods.notes().bought : goods, box.place()),
                    goods);
        }
        if (ends.entrySet().stream()
                .anyMatch(it -> !it.getKey().kept.equals(it.getValue().kept()))) {
            handOver(box.place());
            ends.forEach((copy, end) -> {
                refundOneByOne(
                        copy, end.missing().minus(copy.takenOutByShop), WithdrawalReason.FAULTY);
                refundOneByOne(
                        copy, copy.wanted().minus(end.wanted()), WithdrawalReason.CHANGED_MIND);
            });
        }
    }

    /// An order whose wines cost nothing cannot be added to a box, and one that keeps nothing is
    /// not made its first.
    private static List<Goods> inAnotherSequence(List<Goods> orders) {
        return orders.getFirst().price() == 0
                ? orders
                : orders.reversed().stream()
                        .sorted(Comparator.comparing(it -> it.kept().isEmpty()))
                        .toList();
    }

    private OrderNotes buy(Goods goods, Place place) {
        var original = goods.notes();
        var copy = shop.orderLike(original, place);
        cancel(copy, original.ordered.minus(goods.wanted()), CancelReason.CUSTOMER_REQUEST);
        cancel(copy, goods.missing(), CancelReason.OPERATOR);
        copy.kept = goods.kept();
        copy.takenOutByShop = goods.missing();
        if (shop.notes().size() > 1) {
            shop.run(shop.orders.addToBox(copy.id, shop.notes().getFirst().id));
        }
        shop.run(shop.orders.pay(copy.id, SimulatedProvider.Card.OK));
        return copy;
    }

    private void cancel(OrderNotes copy, Bottles bottles, CancelReason reason) {
        if (!bottles.isEmpty()) {
            shop.change(
                    copy.id,
                    it ->
                            it.adjustments()
                                    .cancel(bottles.lines(), new Order.Cancellation(reason, null)));
        }
    }

    private void handOver(Place place) {
        var first = shop.notes().getFirst().id;
        if (place == Place.STORE) {
            shop.change(first, it -> it.pickup().ready(null, StaffActions.CODE));
            shop.change(
                    first,
                    it ->
                            it.pickup()
                                    .collect(
                                            StaffActions.CODE,
                                            StaffActions.STAFF_ID,
                                            StaffActions.STAFF));
        } else {
            shop.change(first, it -> it.box().pack());
            shop.change(first, it -> it.box().ship(new Shipment("Vine Post", "1")));
        }
    }

    private void refundOneByOne(OrderNotes copy, Bottles bottles, WithdrawalReason reason) {
        for (var wine : bottles.wines()) {
            for (int left = bottles.count(wine); left > 0; left--) {
                // The shop refuses a step that refunds nothing, unless its amount is stated.
                if (refundOne(copy, wine, reason, null)
                        instanceof AdjustOrder.Outcome.NotPossible) {
                    refundOne(copy, wine, reason, 0L);
                }
            }
        }
    }

    private AdjustOrder.Outcome refundOne(
            OrderNotes copy, Wine wine, WithdrawalReason reason, Long amount) {
        var one =
                new AdjustOrder(
                        Bottles.of(wine, 1).lines(),
                        amount,
                        "A reason",
                        null,
                        true,
                        new AmountFor.WholeOrder(),
                        false,
                        reason);
        return shop.change(copy.id, it -> it.adjustments().refund(one));
    }

    long cost() {
        return shop.notes().stream().mapToLong(shop::cost).sum();
    }

    long vat() {
        return shop.notes().stream().mapToLong(shop::vat).sum();
    }
}
