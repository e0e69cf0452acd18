package com.winemall.order.orders.core.billing;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.DeliveryRate;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.NamedSaving;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.PriceTerms;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.WineSelection;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.LineItem;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Any mix of singles, mixed cases, rules and a promo code, with any sequence of refunds.
class PriceTermsPropertyTest {

    private static final int SEEDS = 2_000;
    private static final OrderId ORDER = new OrderId(new UUID(0, 1));

    @Test
    void no_amount_is_negative_and_refunding_everything_returns_what_was_paid() {
        for (int seed = 0; seed < SEEDS; seed++) {
            refundStepByStep(seed, new Random(seed));
        }
    }

    private static void refundStepByStep(int seed, Random random) {
        var completed = someOrder(random);
        var paid = Bill.of(List.of(), 0).priced(completed);
        var basis =
                BillingBasis.of(completed.promoCodeMinimum(), false)
                        .withPriceTerms(completed.priceTerms())
                        .completedBy(paid);
        var order = new BoxMember(ORDER, BoxMember.Stage.PAID, basis, paid);
        assertThat(order.wines().total())
                .as("seed %d: the untouched order", seed)
                .isEqualTo(completed.total());

        long refunded = 0;
        while (!order.basis().keepsNothing()) {
            var kept = order.bill().lines().stream().filter(it -> it.quantity() > 0).toList();
            var line = kept.get(random.nextInt(kept.size()));
            var units =
                    List.of(new OrderLine(line.productId(), 1 + random.nextInt(line.quantity())));
            var box = new Box(ORDER, DeliveryRate.flat(0, null), List.of(order));
            var change =
                    BillChange.without(box, ORDER, units, random.nextBoolean() ? units : List.of());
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
            if (next.keptTotals().counted() >= basis.promoCodeMinimum()) {
                assertThat(change.repricing().promoCodeLost())
                        .as("seed %d: the loss of a promo code whose minimum is met", seed)
                        .isZero();
            }
            refunded += refund;
            order = next;
        }
        assertThat(refunded).as("seed %d: all refunds", seed).isEqualTo(completed.total());
    }

    private static OrderCompleted someOrder(Random random) {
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
        var terms = new PriceTerms(wines, rules, cases);

        var savings = terms.savingsByWine(lines);
        var codeWines = someOf(lines, random);
        long subtotal = lines.stream().mapToLong(it -> it.unitPrice() * it.quantity()).sum();
        long eligible =
                lines.stream()
                        .filter(it -> codeWines.contains(it.productId()))
                        .mapToLong(it ->
                                it.unitPrice() * it.quantity()
                                        - savings.getOrDefault(it.productId(), 0L))
                        .sum();
        long discount =
                savings.values().stream().mapToLong(it -> it).sum()
                        + eligible * random.nextInt(101) / 100;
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
                terms,
                codeWines);
    }

    private static List<ProductId> someOf(List<PricedLine> lines, Random random) {
        return lines.stream().filter(_ -> random.nextBoolean()).map(PricedLine::productId).toList();
    }
}
