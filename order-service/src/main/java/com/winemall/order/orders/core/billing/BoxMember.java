package com.winemall.order.orders.core.billing;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.order.Billing;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.Deferral;
import com.winemall.order.orders.core.pricing.DiscountShares;
import com.winemall.order.orders.core.pricing.LineItem;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// An order as [Box] sees it, and the price of its wines. Amounts are in minor units.
///
/// @param bill the last computed bill. A paid order cannot owe more than its total
/// @param price the price of the wines before order-level goodwill and a deferral. It may need a
///   search, so it is computed once per basis
@Internal
@RecordBuilder
public record BoxMember(OrderId id, Stage stage, BillingBasis basis, Bill bill, long price)
        implements BoxMemberBuilder.With {

    BoxMember(OrderId id, Stage stage, BillingBasis basis, Bill bill) {
        this(id, stage, basis, bill, new BoxMember(id, stage, basis, bill, 0).lowestPrice());
    }

    public static BoxMember of(Order order) {
        return of(order.id(), order.status(), order.billing());
    }

    static BoxMember of(OrderId id, OrderStatus status, Billing billing) {
        var bill = billing.bill();
        var basis = billing.basis().completedBy(bill);
        if (status.isEnded()) {
            return new BoxMember(
                    id,
                    basis.hasRefundedUnits() ? Stage.PAID : Stage.FIXED,
                    basis,
                    bill.emptied().withDeliveryCost(billing.keptForBox()));
        }
        var unpaid = status == OrderStatus.NOTPAYED ? Stage.UNPAID : Stage.FIXED;
        return new BoxMember(id, status.isPaid() ? Stage.PAID : unpaid, basis, bill);
    }

    public BoxMember with(BillingBasis next) {
        return next.equals(basis) ? this : new BoxMember(id, stage, next, bill);
    }

    public BoxMember with(Bill next) {
        return withBill(next);
    }

    /// @param byCustomer the units removed by the customer's choice
    public BoxMember without(List<OrderLine> units, List<OrderLine> byCustomer) {
        return with(basis.without(units, byCustomer, isPaid()));
    }

    BoxMember without(Removal removed, Deferral deferral) {
        return with(
                basis.deferring(deferral).without(removed.units(), removed.byCustomer(), isPaid()));
    }

    List<NamedSaving> savings() {
        return basis.savingsByName(bill);
    }

    long savingNamed(LocalizedText name) {
        return savings().stream()
                .filter(it -> it.name().equals(name))
                .mapToLong(NamedSaving::amount)
                .sum();
    }

    boolean isPaid() {
        return stage == Stage.PAID;
    }

    public UnitTotals keptTotals() {
        return totalsOf(keptLines());
    }

    /// Returns the kept units, without any discount.
    private List<LineItem> keptLines() {
        return bill.lines().stream()
                .map(it -> it.withUnits(basis.lineOf(it.productId()).kept()))
                .toList();
    }

    private UnitTotals totalsOf(List<LineItem> lines) {
        var facts = basis.linesByWine();
        return basis.withDiscounts(lines).stream()
                .map(it -> UnitTotals.of(it, facts.apply(it.productId())))
                .reduce(UnitTotals.NONE, UnitTotals::plus)
                .withCouponFrom(basis.promoCodeMinimum());
    }

    private UnitTotals totalsOf(LineItem line) {
        return UnitTotals.of(line, basis.lineOf(line.productId()));
    }

    /// Returns what the customer would have after removing fewer of the paid units.
    List<UnitTotals> alternatives() {
        var choices = keptLines().stream().map(this::alternativesOf).toList();
        if (basis.priceTerms() == null) {
            // Without terms each line has a price of its own, so equal sums need no second try.
            return UnitTotals.combinations(
                            choices.stream()
                                    .map(it ->
                                            basis.withDiscounts(it).stream()
                                                    .map(this::totalsOf)
                                                    .toList()))
                    .stream()
                    .map(it -> it.withCouponFrom(basis.promoCodeMinimum()))
                    .toList();
        }
        var orders = List.of(keptLines());
        for (int i = 0; i < choices.size(); i++) {
            orders = varied(orders, i, choices.get(i));
        }
        return orders.stream().map(this::totalsOf).distinct().toList();
    }

    /// Returns each order with each choice for one of its lines. The first choice is the kept line.
    private static List<List<LineItem>> varied(
            List<List<LineItem>> orders, int index, List<LineItem> choices) {
        if (choices.size() == 1) {
            return orders;
        }
        return orders.stream()
                .flatMap(lines ->
                        choices.stream()
                                .map(choice -> {
                                    var changed = new ArrayList<>(lines);
                                    changed.set(index, choice);
                                    return List.copyOf(changed);
                                }))
                .limit(UnitTotals.COMBINATIONS_MAX)
                .toList();
    }

    private List<LineItem> alternativesOf(LineItem kept) {
        return IntStream.rangeClosed(0, basis.lineOf(kept.productId()).refundedOnRequest())
                .mapToObj(units -> kept.withUnits(kept.quantity() + units))
                .toList();
    }

    /// Keeping fewer units never costs more than keeping more of them would.
    private long lowestPrice() {
        var kept = keptTotals();
        boolean hasLostNothing =
                kept.counted() >= basis.promoCodeMinimum() && !basis.offersSavings();
        return hasLostNothing || kept.price() == 0
                ? kept.price()
                : alternatives().stream().mapToLong(UnitTotals::price).min().orElseThrow();
    }

    boolean hasPromoCodeLapsed() {
        var kept = keptTotals();
        return basis.promoCodeLapsed()
                || (!basis.keepsNothing()
                        && kept.counted() < basis.promoCodeMinimum()
                        && price() == kept.price()
                        && basis.deferred().discounts().isEmpty());
    }

    /// Returns the bill of the kept wines, without delivery.
    Bill wines() {
        var discounted = basis.withDiscounts(keptLines());
        var withCoupon = Bill.of(discounted.stream().map(this::withGoodwill).toList(), 0);
        long more = price - withCoupon.total();
        var lines =
                more < 0
                        ? retaining(withCoupon.lines(), -more)
                        : DiscountShares.remove(withCoupon.lines(), more, this::lossWithoutCoupon);
        lines = lines.stream().map(it -> withDeferral(it, withCoupon)).toList();
        if (hasPromoCodeLapsed()) {
            lines = lines.stream().map(LineItem::withDiscountAsGoodwill).toList();
        }
        long goodwill = Math.min(basis.goodwill(), Bill.of(lines, 0).total());
        return Bill.of(DiscountShares.addGoodwill(lines, goodwill), 0);
    }

    /// Gives a line the discount back that its awaited units keep, the promo code's part first.
    private LineItem withDeferral(LineItem line, Bill withCoupon) {
        long deferred = Math.min(basis.deferred().discountOf(line.productId()), line.price());
        if (deferred <= 0) {
            return line;
        }
        long couponLost = withCoupon.lineOf(line.productId()).couponShare() - line.couponShare();
        long coupon = basis.offersSavings() ? Math.clamp(couponLost, 0, deferred) : deferred;
        return line.plusCouponShare(coupon).plusSaving(deferred - coupon);
    }

    /// Adds the discount that the customer would have had by keeping more units.
    private List<LineItem> retaining(List<LineItem> lines, long discount) {
        return basis.offersSavings()
                ? DiscountShares.addSaving(lines, discount)
                : DiscountShares.add(lines, discount);
    }

    private long lossWithoutCoupon(LineItem line) {
        return totalsOf(line.withUnits(line.quantity()).plusSaving(line.saving()))
                        .priceWithoutCoupon()
                - line.price();
    }

    private LineItem withGoodwill(LineItem line) {
        return line.plusGoodwill(Math.min(basis.lineOf(line.productId()).goodwill(), line.price()));
    }

    enum Stage {
        UNPAID,
        /// The order was paid. It may have ended since, and then keeps no units.
        PAID,
        /// The bill cannot change: the order has no prices yet, is being paid, or has ended unpaid.
        FIXED
    }
}
