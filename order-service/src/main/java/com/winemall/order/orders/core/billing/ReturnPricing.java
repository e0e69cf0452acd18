package com.winemall.order.orders.core.billing;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.pricing.Deferral;
import com.winemall.order.orders.core.pricing.DiscountShares;
import com.winemall.order.orders.core.pricing.LineItem;
import java.util.List;

/// Prices the refund of a return, or of a part of it. Units that are still awaited do not count as
/// kept: the refund is lowered only by what the order would also lose once they are back. The rest
/// of the loss becomes the order's [Deferral]. Pure: no clock and no I/O.
@Internal
public record ReturnPricing(Box before, OrderId id) {

    /// Returns the change by all units that are awaited.
    public BillChange whole(Removal removed) {
        return change(removed, Deferral.NONE, Deferral.NONE);
    }

    /// Returns the change by a part, after which the other units count as kept.
    ///
    /// @param requested the units that were awaited before
    /// @param missing those of them that are not removed
    public BillChange lastPart(Removal removed, List<OrderLine> requested, Removal missing) {
        return change(removed, carried(requested, missing), Deferral.NONE);
    }

    /// Like [#lastPart], but the missing units are still awaited. A part never refunds more than
    /// the whole would.
    public BillChange part(Removal removed, List<OrderLine> requested, Removal awaited) {
        var whole = whole(removed.plus(awaited));
        if (awaited.units().isEmpty()) {
            return whole;
        }
        var carried = carried(requested, awaited);
        var asKept = change(removed, carried, carried);
        long discount =
                Math.min(
                        asKept.repricing().discountLost() - whole.repricing().discountLost(),
                        whole.refund() - asKept.refund());
        var onSameTerms = change(removed.asShopsFault(), carried, carried);
        var deferral = carried.plus(shares(discount, asKept, onSameTerms, awaited));

        var discounted = change(removed, carried, deferral);
        long delivery =
                discounted.after().delivery()
                        - Math.max(before.delivery(), whole.after().delivery());
        var delivered = change(removed, carried, deferral.withDelivery(Math.max(0, delivery)));
        return delivered.refund() <= whole.refund() ? delivered : discounted;
    }

    /// The delivery is deferred anew with each part.
    private Deferral carried(List<OrderLine> requested, Removal missing) {
        return before.member(id)
                .basis()
                .deferred()
                .reduced(requested, missing.units())
                .withDelivery(0);
    }

    /// Splits a discount among the wines, by what their awaited units would lose.
    private static List<Deferral.Share> shares(
            long discount, BillChange asKept, BillChange onSameTerms, Removal awaited) {
        var lines =
                asKept.billAfter().lines().stream()
                        .filter(it -> OrderLine.quantityOf(it.productId(), awaited.units()) > 0)
                        .toList();
        return DiscountShares.prorate(
                lines, Math.max(0, discount), it -> lossOfAwaited(it, onSameTerms, awaited));
    }

    private static long lossOfAwaited(LineItem line, BillChange onSameTerms, Removal awaited) {
        long loss = line.price() - onSameTerms.billAfter().lineOf(line.productId()).price();
        int units = OrderLine.quantityOf(line.productId(), awaited.units());
        return Math.ceilDiv(Math.multiplyExact(Math.max(0, loss), units), line.quantity());
    }

    private BillChange change(Removal removed, Deferral granted, Deferral deferral) {
        return BillChange.without(before, id, removed, granted, deferral);
    }
}
