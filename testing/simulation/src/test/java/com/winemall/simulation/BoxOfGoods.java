package com.winemall.simulation;

import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The [Goods] of orders that travel together, or of one order by itself.
///
/// @param orders the orders, starting with the one that the others were added to
record BoxOfGoods(Place place, List<Goods> orders) {

    BoxOfGoods with(Goods more) {
        return new BoxOfGoods(place, Stream.concat(orders.stream(), Stream.of(more)).toList());
    }

    long delivery() {
        return place.costOf(all(Goods::kept), all(Goods::wanted));
    }

    long price() {
        return wines() + delivery();
    }

    private long wines() {
        return orders.stream().mapToLong(Goods::price).sum();
    }

    /// The shop asks for no second payment, so giving up paid bottles never makes a box dearer.
    long lowestPrice() {
        return withFewerGivenUp().mapToLong(this::priceInsteadOfThis).min().orElseThrow();
    }

    /// Returns whether more of the paid bottles may cost less than the kept ones. If they cost
    /// about the same, the shop's rounding of the discount decides that.
    boolean mayBeCheaperWithMore() {
        return withFewerGivenUp()
                .filter(it -> !it.all(Goods::kept).equals(all(Goods::kept)))
                .anyMatch(
                        it -> priceInsteadOfThis(it) < price() + MerchantInvariantChecker.ROUNDING);
    }

    private Stream<BoxOfGoods> withFewerGivenUp() {
        var boxes = List.of(new BoxOfGoods(place, List.of()));
        for (var goods : orders) {
            boxes =
                    boxes.stream()
                            .flatMap(it -> goods.withFewerGivenUp().stream().map(it::with))
                            .toList();
        }
        return boxes.stream();
    }

    private long priceInsteadOfThis(BoxOfGoods other) {
        return other.wines() + Math.min(other.delivery(), delivery());
    }

    long sum(ToLongFunction<OrderNotes> amount) {
        return orders.stream().map(Goods::notes).mapToLong(amount).sum();
    }

    private Bottles all(Function<Goods, Bottles> bottles) {
        return orders.stream().map(bottles).reduce(Bottles.NONE, Bottles::plus);
    }

    @Override
    public String toString() {
        return all(Goods::kept).toString();
    }
}
