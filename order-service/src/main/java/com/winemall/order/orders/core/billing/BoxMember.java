package com.winemall.order.orders.core.billing;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.DiscountShares;
import com.winemall.order.orders.core.pricing.LineItem;
import java.util.List;
import java.util.stream.IntStream;

/// An order as [Box] sees it, and the price of its wines. Amounts are in minor units.
///
/// @param bill the last computed bill. A paid order cannot owe more than its total
/// @param price the price of the wines before order-level goodwill. It may need a search, so it is
///   computed once per basis
@Internal
public record BoxMember(OrderId id, Stage stage, BillingBasis basis, Bill bill, long price) {

    BoxMember(OrderId id, Stage stage, BillingBasis basis, Bill bill) {
        this(id, stage, basis, bill, new BoxMember(id, stage, basis, bill, 0).lowestPrice());
    }

    public static BoxMember of(Order order) {
        var status = order.status();
        var basis = order.billing().basis().completedBy(order.bill());
        if (status.isEnded()) {
            return new BoxMember(
                    order.id(),
                    basis.hasRefundedUnits() ? Stage.PAID : Stage.FIXED,
                    basis,
                    order.bill().emptied().withDeliveryCost(order.billing().keptForBox()));
        }
        var unpaid = status == OrderStatus.NOTPAYED ? Stage.UNPAID : Stage.FIXED;
        return new BoxMember(
                order.id(), status.isPaid() ? Stage.PAID : unpaid, basis, order.bill());
    }

    public BoxMember with(BillingBasis next) {
        return next.equals(basis) ? this : new BoxMember(id, stage, next, bill);
    }

    public BoxMember with(Bill next) {
        return new BoxMember(id, stage, basis, next, price);
    }

    /// @param byCustomer the units removed by the customer's choice
    public BoxMember without(List<OrderLine> units, List<OrderLine> byCustomer) {
        return with(basis.without(units, byCustomer, isPaid()));
    }

    boolean isPaid() {
        return stage == Stage.PAID;
    }

    public UnitTotals keptTotals() {
        return bill.lines().stream()
                .map(this::keptTotalsOf)
                .reduce(UnitTotals.NONE, UnitTotals::plus)
                .withCouponFrom(basis.promoCodeMinimum());
    }

    private UnitTotals keptTotalsOf(LineItem item) {
        var facts = basis.lineOf(item.productId());
        return UnitTotals.of(item, facts, facts.kept());
    }

    /// Returns what the customer would have after removing fewer of the paid units.
    List<UnitTotals> alternatives() {
        return UnitTotals.combinations(bill.lines().stream().map(this::alternativesOf)).stream()
                .map(it -> it.withCouponFrom(basis.promoCodeMinimum()))
                .toList();
    }

    private List<UnitTotals> alternativesOf(LineItem item) {
        var facts = basis.lineOf(item.productId());
        return IntStream.rangeClosed(0, facts.refundedOnRequest())
                .mapToObj(units -> UnitTotals.of(item, facts, facts.kept() + units))
                .toList();
    }

    /// Keeping fewer units never costs more than keeping more of them would.
    private long lowestPrice() {
        var kept = keptTotals();
        return kept.counted() >= basis.promoCodeMinimum() || kept.price() == 0
                ? kept.price()
                : alternatives().stream().mapToLong(UnitTotals::price).min().orElseThrow();
    }

    boolean hasPromoCodeLapsed() {
        var kept = keptTotals();
        return basis.promoCodeLapsed()
                || (kept.bottles() > 0
                        && kept.counted() < basis.promoCodeMinimum()
                        && price() == kept.price());
    }

    /// Returns the bill of the kept wines, without delivery.
    Bill wines() {

        var withCoupon = Bill.of(bill.lines().stream().map(this::withCoupon).toList(), 0);
        var lines =
                DiscountShares.remove(
                        withCoupon.lines(),
                        price - withCoupon.total(),
                        it -> keptTotalsOf(it).priceWithoutCoupon() - it.price());
        if (hasPromoCodeLapsed()) {
            lines = lines.stream().map(LineItem::withDiscountAsGoodwill).toList();
        }
        return Bill.of(DiscountShares.addGoodwill(lines, Math.min(basis.goodwill(), price)), 0);
    }

    private LineItem withCoupon(LineItem item) {
        var facts = basis.lineOf(item.productId());
        var line = item.withUnits(facts.kept()).plusCouponShare(facts.couponShareOf(facts.kept()));
        return line.plusGoodwill(Math.min(facts.goodwill(), line.price()));
    }

    enum Stage {
        UNPAID,
        /// The order was paid. It may have ended since, and then keeps no units.
        PAID,
        /// The bill cannot change: the order has no prices yet, is being paid, or has ended unpaid.
        FIXED
    }
}
