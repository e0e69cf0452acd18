package com.winemall.order.orders.core.billing;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.LineItem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Any mix of singles, mixed cases, rules and a promo code, with any sequence of refunds.
@Tag("slow")
class PriceTermsPropertyTest {

    private static final int SEEDS = 2_000;
    private static final OrderId ORDER = new OrderId(new UUID(0, 1));

    @Test
    void no_amount_is_negative_and_refunding_everything_returns_what_was_paid() {
        for (int seed = 0; seed < SEEDS; seed++) {
            refundStepByStep(seed, new Random(seed));
        }
    }

    @Test
    void what_a_customer_keeps_costs_what_that_basket_would_have_cost() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            var completed = someOrder(random, true);
            var order = memberOf(completed, BoxMember.Stage.UNPAID);
            while (!order.basis().keepsNothing()) {
                var units = someUnitsOf(order, random);
                order = without(order, units, units).after().member(ORDER);

                var kept =
                        order.bill().lines().stream()
                                .filter(it -> it.quantity() > 0)
                                .map(LineItem::priced)
                                .toList();
                assertThat(order.bill().total())
                        .as("seed %d: %s", seed, kept)
                        .isEqualTo(
                                priceOf(
                                        kept,
                                        completed.priceTerms().withCompleteCasesIn(unitsOf(kept)),
                                        completed.promoCodeMinimum()));
            }
        }
    }

    @Test
    void no_mixed_case_costs_more_than_its_bottles_would_as_singles() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var completed = someOrder(new Random(seed), true);
            var terms = completed.priceTerms();
            long saving = PriceTerms.sumOf(terms.savingsOn(completed.lines()));
            for (var dissolved : terms.cases()) {
                var others = terms.cases().stream().filter(it -> !it.equals(dissolved)).toList();

                assertThat(PriceTerms.sumOf(terms.withCases(others).savingsOn(completed.lines())))
                        .as("seed %d", seed)
                        .isLessThanOrEqualTo(saving);
            }
        }
    }

    private static Map<ProductId, Integer> unitsOf(List<PricedLine> lines) {
        return lines.stream()
                .collect(Collectors.toMap(PricedLine::productId, PricedLine::quantity));
    }

    /// Prices a new basket.
    private static long priceOf(List<PricedLine> lines, PriceTerms terms, long minimum) {
        long subtotal = lines.stream().mapToLong(it -> it.unitPrice() * it.quantity()).sum();
        var savings = terms.savingsByWine(lines);
        var eligible = eligibleAmong(lines, terms);
        long base =
                lines.stream()
                        .filter(it -> eligible.contains(it.productId()))
                        .mapToLong(it ->
                                it.unitPrice() * it.quantity()
                                        - savings.getOrDefault(it.productId(), 0L))
                        .sum();
        var code = terms.promoCode();
        long ofCode = Math.min(base * code.percent() / 100, code.max() == null ? base : code.max());
        return subtotal
                - savings.values().stream().mapToLong(it -> it).sum()
                - (subtotal < minimum ? 0 : ofCode);
    }

    private static List<ProductId> eligibleAmong(List<PricedLine> lines, PriceTerms terms) {
        var code = terms.promoCode();
        var savings = terms.savingsByWine(lines);
        return lines.stream()
                .map(PricedLine::productId)
                .filter(it -> code.wines().includes(it, "RED"))
                .filter(it ->
                        !code.fullPriceOnly()
                                || !(savings.containsKey(it)
                                        || terms.wineOf(it).orElseThrow().reduced()))
                .toList();
    }

    private static List<OrderLine> someUnitsOf(BoxMember order, Random random) {
        var kept = order.bill().lines().stream().filter(it -> it.quantity() > 0).toList();
        var line = kept.get(random.nextInt(kept.size()));
        return List.of(new OrderLine(line.productId(), 1 + random.nextInt(line.quantity())));
    }

    private static BillChange without(
            BoxMember order, List<OrderLine> units, List<OrderLine> byCustomer) {
        var box = new Box(ORDER, DeliveryRate.flat(0, null), List.of(order));
        return BillChange.without(box, ORDER, units, byCustomer);
    }

    private static BoxMember memberOf(OrderCompleted completed, BoxMember.Stage stage) {
        var bill = Bill.of(List.of(), 0).priced(completed);
        var basis =
                BillingBasis.of(completed.promoCodeMinimum(), false)
                        .withPriceTerms(completed.priceTerms())
                        .completedBy(bill);
        return new BoxMember(ORDER, stage, basis, bill);
    }

    private static void refundStepByStep(int seed, Random random) {
        var completed = someOrder(random, random.nextBoolean());
        var order = memberOf(completed, BoxMember.Stage.PAID);
        assertThat(order.wines()).as("seed %d: the untouched order", seed).isEqualTo(order.bill());

        long refunded = 0;
        while (!order.basis().keepsNothing()) {
            var units = someUnitsOf(order, random);
            var change = without(order, units, random.nextBoolean() ? units : List.of());
            var next = change.after().member(ORDER);

            long refund = order.bill().total() - next.bill().total();
            assertThat(refund).as("seed %d: the refund of %s", seed, units).isNotNegative();
            assertThat(next.bill().lines())
                    .as("seed %d", seed)
                    .allMatch(it -> it.price() >= 0 && it.saving() >= 0 && it.couponShare() >= 0);
            assertThat(
                            next.basis().savingsByName(next.bill()).stream()
                                    .mapToLong(NamedSaving::amount)
                                    .sum())
                    .as("seed %d: the named savings", seed)
                    .isEqualTo(next.bill().lines().stream().mapToLong(LineItem::saving).sum());
            if (next.keptTotals().counted() >= completed.promoCodeMinimum()) {
                assertThat(change.repricing().promoCodeLost())
                        .as("seed %d: the loss of a promo code whose minimum is met", seed)
                        .isZero();
            }
            refunded += refund;
            order = next;
        }
        assertThat(refunded).as("seed %d: all refunds", seed).isEqualTo(completed.total());
    }

    /// @param knowsCode whether the order has the terms of its promo code
    private static OrderCompleted someOrder(Random random, boolean knowsCode) {
        var name = LocalizedText.of("Name");
        var lines =
                IntStream.rangeClosed(1, 1 + random.nextInt(4))
                        .mapToObj(it ->
                                new PricedLine(
                                        new ProductId(new UUID(1, it)),
                                        name,
                                        1 + random.nextInt(90_000),
                                        1 + random.nextInt(6),
                                        random.nextInt(5) == 0 ? 6 : null))
                        .toList();
        var rules =
                Stream.generate(() ->
                                new PriceTerms.Rule(
                                        name,
                                        1 + random.nextInt(100),
                                        1 + random.nextInt(12),
                                        new WineSelection(List.of(), someOf(lines, random))))
                        .limit(random.nextInt(3))
                        .toList();
        var cases =
                Stream.generate(() -> someOf(lines, random))
                        .limit(random.nextInt(3))
                        .filter(wines -> !wines.isEmpty())
                        .map(wines ->
                                new PriceTerms.MixedCase(
                                        UUID.randomUUID(),
                                        name,
                                        1 + random.nextInt(100_000),
                                        1 + random.nextInt(2),
                                        wines.stream()
                                                .map(it ->
                                                        new PriceTerms.Part(
                                                                it, 1 + random.nextInt(2)))
                                                .toList()))
                        .toList();
        var wines =
                lines.stream()
                        .map(it ->
                                new PriceTerms.Wine(it.productId(), "RED", random.nextInt(5) == 0))
                        .toList();
        var code =
                new PromoCodeTerms(
                        random.nextInt(3) == 0 ? 100 : 1 + random.nextInt(100),
                        random.nextBoolean() ? null : 1 + random.nextLong(200_000),
                        new WineSelection(List.of(), someOf(lines, random)),
                        random.nextInt(3) == 0);
        var terms = new PriceTerms(wines, rules, cases, code).withCompleteCasesIn(unitsOf(lines));

        long subtotal = lines.stream().mapToLong(it -> it.unitPrice() * it.quantity()).sum();
        long discount = subtotal - priceOf(lines, terms, 0);
        return new OrderCompleted(
                ORDER,
                2,
                new CustomerId(new UUID(0, 2)),
                lines,
                null,
                subtotal,
                discount,
                subtotal - discount,
                false,
                Instant.EPOCH,
                random.nextLong(subtotal + 1),
                null,
                null,
                knowsCode ? terms : new PriceTerms(wines, rules, cases),
                eligibleAmong(lines, terms),
                null);
    }

    private static List<ProductId> someOf(List<PricedLine> lines, Random random) {
        return lines.stream().filter(_ -> random.nextBoolean()).map(PricedLine::productId).toList();
    }
}
