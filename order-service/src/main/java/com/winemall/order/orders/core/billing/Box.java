package com.winemall.order.orders.core.billing;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.AmountFor;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Computes what the orders of a box owe (ADR 82). An order that travels alone is a box of its own.
/// Every charge and refund is the difference between two results of [#owed]. Pure: no clock and no
/// I/O. Amounts are in minor units.
///
/// @param first the order with which the box began
/// @param rate that order's delivery rate
/// @param members the orders in the box. If delivery becomes cheaper, the last is refunded first
@Internal
@RecordBuilder
public record Box(OrderId first, DeliveryRate rate, List<BoxMember> members)
        implements BoxBuilder.With {

    public static Box of(List<Order> orders) {
        return ofBilled(orders.stream().map(BilledOrder::of).toList());
    }

    static Box ofBilled(List<BilledOrder> orders) {
        var first = orders.stream().filter(it -> it.box().equals(it.id())).findAny().orElseThrow();
        return new Box(
                first.id(),
                first.deliveryRate(),
                orders.stream()
                        .sorted(Comparator.comparing(it -> it.id().value()))
                        .map(it -> BoxMember.of(it.id(), it.status(), it.billing()))
                        .toList());
    }

    /// Returns the box with the bills that follow from the `BillingBasis` of its orders.
    Box owed() {
        return owed(delivery());
    }

    private Box owed(long delivery) {
        var shares = deliveryShares(delivery);
        return with(
                members.stream()
                        .map(it ->
                                switch (it.stage()) {
                                    case PAID ->
                                            billed(it, Objects.requireNonNull(shares.get(it.id())));
                                    case UNPAID -> billed(it, increaseBy(it.keptTotals()));
                                    case FIXED -> it;
                                }));
    }

    /// Returns what an unpaid order adds to the delivery of the box. If the shop could supply none
    /// of the paid bottles, the price of the smallest parcel still counts as paid.
    long increaseBy(UnitTotals unpaid) {
        var kept = keptTotals();
        long covered =
                kept.bottles() == 0 && kept.counted() > 0 ? rate.lowestPrice() : tariff(kept);
        return Math.max(0, tariff(kept.plus(unpaid)) - covered);
    }

    private static BoxMember billed(BoxMember member, long delivery) {
        return member.with(member.wines().withDeliveryCost(delivery))
                .with(member.basis().withPromoCodeLapsed(member.hasPromoCodeLapsed()));
    }

    /// Returns what the paid orders owe for their delivery together.
    long delivery() {
        return Math.max(0, deliveryBeforeGoodwill() - deliveryGoodwill());
    }

    private long deliveryGoodwill() {
        return paid().mapToLong(it -> it.basis().deliveryGoodwill()).sum();
    }

    private long deliveryCollected() {
        return paid().mapToLong(it -> it.bill().deliveryCost()).sum();
    }

    /// As with a coupon, keeping fewer units never costs more than keeping more of them would.
    private long deliveryBeforeGoodwill() {
        if (tariff(keptTotals()) == 0) {
            return 0;
        }
        long deferred = paid().mapToLong(it -> it.basis().deferred().delivery()).sum();
        return Math.max(0, lowestTariff() - deferred);
    }

    /// The orders are sorted, so that a search that is cut short always has the same result.
    private long lowestTariff() {
        if (!rate.canFallWithMoreBottles()) {
            return tariff(keptTotals());
        }
        var choices =
                paid().sorted(Comparator.comparing(it -> it.id().value()))
                        .map(BoxMember::alternatives);
        long cheapest =
                UnitTotals.combinations(choices).stream()
                        .mapToLong(it -> it.price() + tariff(it))
                        .min()
                        .orElseThrow();
        return Math.min(tariff(keptTotals()), cheapest - paid().mapToLong(BoxMember::price).sum());
    }

    /// The delivery stays with the orders that have paid it. An increase is withheld from an order
    /// whose wines have become cheaper.
    private Map<OrderId, Long> deliveryShares(long delivery) {
        Map<OrderId, Long> shares = new HashMap<>();
        long unallocated = delivery;
        for (boolean mayRise : List.of(false, true)) {
            for (var member : paid().toList()) {
                long room = Math.max(0, member.bill().total() - member.wines().total());
                long limit = mayRise ? room : Math.min(room, member.bill().deliveryCost());
                long more = Math.min(unallocated, limit - shares.getOrDefault(member.id(), 0L));
                shares.merge(member.id(), more, Long::sum);
                unallocated -= more;
            }
        }
        return shares;
    }

    private long tariff(UnitTotals units) {
        return member(first).basis().sent() ? units.deliveryAt(rate) : 0;
    }

    /// Returns what is owed after the facts of one order have changed. The shop requests no second
    /// payment, and withholds only the delivery that this change adds. What it has not collected
    /// therefore neither lowers nor raises a later refund.
    public Box after(BoxMember changed) {
        long forWines =
                changed.isPaid()
                        ? Math.max(0, changed.wines().total() - changed.bill().total())
                        : 0;
        var basis = changed.basis().plusGoodwill(forWines, new AmountFor.WholeOrder());
        var box = with(changed.with(basis));
        long added = Math.max(0, box.deliveryBeforeGoodwill() - deliveryBeforeGoodwill());
        long granted = box.deliveryGoodwill() - deliveryGoodwill();
        return box.owed(Math.clamp(deliveryCollected() + added - granted, 0, box.delivery()));
    }

    /// Returns by how much ordering only the kept units would cost more than the earlier box did.
    long shortfallAgainst(Box before) {
        long goodwill =
                paid().mapToLong(it -> Math.min(it.basis().goodwill(), it.keptTotals().price()))
                        .sum();
        long waived = Math.max(0, before.delivery() - before.deliveryCollected());
        long delivery = Math.max(0, tariff(keptTotals()) - waived - deliveryGoodwill());
        return Math.max(
                0,
                keptTotals().price()
                        + delivery
                        - goodwill
                        - before.paid().mapToLong(it -> it.bill().total()).sum());
    }

    public BoxMember member(OrderId id) {
        return members.stream().filter(it -> it.id().equals(id)).findAny().orElseThrow();
    }

    private UnitTotals keptTotals() {
        return paid().map(BoxMember::keptTotals).reduce(UnitTotals.NONE, UnitTotals::plus);
    }

    private Stream<BoxMember> paid() {
        return members.stream().filter(BoxMember::isPaid);
    }

    private Box with(BoxMember last) {
        return with(
                Stream.concat(
                        members.stream().filter(it -> !it.id().equals(last.id())),
                        Stream.of(last)));
    }

    private Box with(Stream<BoxMember> next) {
        return withMembers(next.toList());
    }
}
