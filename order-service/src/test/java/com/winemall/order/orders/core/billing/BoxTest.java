package com.winemall.order.orders.core.billing;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.DiscountShares;
import com.winemall.order.orders.core.pricing.LineItem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Takes units out of random paid boxes, whose coupons and free delivery are easily lost.
class BoxTest {

    private static final DeliveryRate RATE =
            new DeliveryRate(
                    null,
                    List.of(new DeliveryPrice(3, 9_000), new DeliveryPrice(6, 14_000)),
                    100_000L);
    private static final int SEEDS = 50;

    @Test
    void the_sequence_of_the_steps_does_not_change_what_a_box_owes() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            var box = aPaidBox(random);
            var steps = stepsOf(box, random);
            steps = steps.subList(0, random.nextInt(steps.size()));

            assertThat(refundsOf(box, steps))
                    .as("seed %d", seed)
                    .isEqualTo(refundsOf(box, steps.reversed()));
        }
    }

    @Test
    void one_by_one_everything_is_refunded_to_the_won() {
        for (int seed = 0; seed < 20; seed++) {
            var random = new Random(seed);
            var box = aPaidBox(random);

            assertThat(refundsOf(box, stepsOf(box, random)))
                    .as("seed %d", seed)
                    .isEqualTo(box.members().stream().mapToLong(it -> it.bill().total()).sum());
        }
    }

    @Test
    void a_search_that_is_cut_short_does_not_depend_on_the_sequence_of_the_orders() {
        var members = List.of(keepingOneOf999(1, 7), keepingOneOf999(2, 1));
        var rate = DeliveryRate.flat(3_000, 2_000L);
        var first = members.getFirst().id();

        assertThat(totalOf(new Box(first, rate, members).owed()))
                .isEqualTo(totalOf(new Box(first, rate, members.reversed()).owed()));
    }

    @Test
    void equal_sums_count_towards_the_bound_of_the_search() {
        var units =
                IntStream.range(0, 1_000).mapToObj(it -> new UnitTotals(it, it, it, it)).toList();

        // A million pairs would have 1,999 different sums.
        assertThat(UnitTotals.combinations(Stream.of(units, units)))
                .startsWith(UnitTotals.NONE)
                .hasSizeLessThan(1_010);
    }

    @Test
    void a_dozen_of_a_hundred_discounted_wines_is_refunded_at_its_discounted_price() {
        var lines =
                IntStream.range(0, PriceRequest.LINES_MAX)
                        .mapToObj(it ->
                                LineItem.agreed(new ProductId(new UUID(1, it)), 1, 2_000)
                                        .withTitle(LocalizedText.of("Wine")))
                        .toList();
        var terms =
                new PriceTerms(
                        lines.stream()
                                .map(it -> new PriceTerms.Wine(it.productId(), "RED", false))
                                .toList(),
                        List.of(
                                new PriceTerms.Rule(
                                        LocalizedText.of("Dozen"), 10, 12, WineSelection.ALL)),
                        List.of());
        var bill = Bill.of(DiscountShares.addSaving(lines, 20_000), 0);
        var id = new OrderId(new UUID(0, 1));
        var basis = BillingBasis.NONE.withPriceTerms(terms).completedBy(bill);
        var box = new Box(id, RATE, List.of(new BoxMember(id, BoxMember.Stage.PAID, basis, bill)));
        var dozen = lines.stream().limit(12).map(it -> new OrderLine(it.productId(), 1)).toList();

        var after = BillChange.without(box, id, dozen, dozen).after();

        assertThat(totalOf(box) - totalOf(after)).isEqualTo(12 * 1_800);
    }

    private static long totalOf(Box box) {
        return box.members().stream().mapToLong(it -> it.bill().total()).sum();
    }

    private static BoxMember keepingOneOf999(int number, long unitPrice) {
        var bill = Bill.of(List.of(LineItem.agreed(StoredOrder.BAROLO, 999, unitPrice)), 0);
        var units = List.of(new OrderLine(StoredOrder.BAROLO, 998));
        return new BoxMember(
                        new OrderId(new UUID(0, number)),
                        BoxMember.Stage.PAID,
                        BillingBasis.of(0, true).completedBy(bill),
                        bill)
                .without(units, units);
    }

    private static long refundsOf(Box paid, List<Step> steps) {
        var box = paid;
        long sum = 0;
        for (var step : steps) {
            var unit = List.of(new OrderLine(step.wine(), 1));
            var after =
                    BillChange.without(
                                    box,
                                    step.order(),
                                    unit,
                                    step.isMerchantFault() ? List.of() : unit)
                            .after();
            for (var member : box.members()) {
                long refund = member.bill().total() - after.member(member.id()).bill().total();
                assertThat(refund).isNotNegative();
                sum += refund;
            }
            // The audit computes the stored bills again.
            assertThat(after.owed()).isEqualTo(after);
            box = after;
        }
        return sum;
    }

    /// Returns a step for each unit, in a random sequence.
    private static List<Step> stepsOf(Box box, Random random) {
        List<Step> steps = new ArrayList<>();
        for (var member : box.members()) {
            for (var line : member.bill().lines()) {
                for (int unit = 0; unit < line.quantity(); unit++) {
                    steps.add(new Step(member.id(), line.productId(), random.nextInt(4) == 0));
                }
            }
        }
        Collections.shuffle(steps, random);
        return steps;
    }

    private static Box aPaidBox(Random random) {
        var members =
                IntStream.rangeClosed(0, random.nextInt(3))
                        .mapToObj(it -> anOrder(it, random))
                        .toList();
        return new Box(members.getFirst().id(), RATE, members).owed();
    }

    /// The order has paid more than any delivery costs.
    private static BoxMember anOrder(int number, Random random) {
        var lines =
                Stream.of(StoredOrder.ALMAVIVA, StoredOrder.BAROLO)
                        .map(it ->
                                LineItem.agreed(
                                        it, random.nextInt(1, 4), random.nextLong(2_000, 40_000)))
                        .toList();
        long subtotal = Bill.of(lines, 0).subtotal();
        var bill = Bill.of(DiscountShares.add(lines, random.nextLong(subtotal / 2)), 50_000);
        var subject =
                List.of(
                                new AmountFor.Wine(StoredOrder.BAROLO),
                                new AmountFor.WholeOrder(),
                                new AmountFor.Delivery())
                        .get(random.nextInt(3));
        var basis =
                BillingBasis.of(random.nextLong(subtotal), false)
                        .completedBy(bill)
                        .plusGoodwill(random.nextBoolean() ? 0 : random.nextLong(9_000), subject);
        return new BoxMember(new OrderId(new UUID(0, number)), BoxMember.Stage.PAID, basis, bill);
    }

    private record Step(OrderId order, ProductId wine, boolean isMerchantFault) {}
}
