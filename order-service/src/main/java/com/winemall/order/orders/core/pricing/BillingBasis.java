package com.winemall.order.orders.core.pricing;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The inputs from which `Box` computes what an order owes. They are sums, so they are independent
/// of event order. Amounts are in minor units.
///
/// @param promoCodeMinimum the coupon's minimum subtotal; 0 if there is none
/// @param promoCodeLapsed whether the coupon was returned, because the order lost all of its
///   discount
/// @param sent whether the order's delivery rate applies
/// @param lines the inputs per line, in bill order. They are stored only once the bill changes
/// @param goodwill the goodwill refunds for the whole order
/// @param deliveryGoodwill the goodwill refunds for delivery
/// @param deducted the amount that staff withheld from refunds
/// @param priceTerms the automatic discounts, mixed cases and promo code under which the order was
///   priced; null if there were none
/// @param dissolvesCases true if the bottles of an incomplete mixed case are singles, as in a new
///   basket; null if they get no automatic discount. It is stored so that a bill never changes
/// @param deferral what is not charged while the rest of a return is awaited; null if nothing is
@RecordBuilder
public record BillingBasis(
        long promoCodeMinimum,
        boolean promoCodeLapsed,
        boolean sent,
        List<Line> lines,
        long goodwill,
        long deliveryGoodwill,
        long deducted,
        @Nullable PriceTerms priceTerms,
        @Nullable Boolean dissolvesCases,
        @Nullable Deferral deferral)
        implements BillingBasisBuilder.With {

    public static final BillingBasis NONE = of(0, false);

    public BillingBasis {
        lines = List.copyOf(lines);
    }

    /// Returns what has to be stored beside a bill that the saga has just priced.
    public static BillingBasis of(long promoCodeMinimum, boolean isSentForFree) {
        return new BillingBasis(
                promoCodeMinimum, false, isSentForFree, List.of(), 0, 0, 0, null, null, null);
    }

    /// Fills in the lines from the bill if they are not stored yet. That is the case until the bill
    /// changes for the first time.
    public BillingBasis completedBy(Bill bill) {
        return lines.isEmpty()
                ? with(bill.lines().stream().map(Line::of).toList())
                        .withSent(sent || bill.deliveryCost() > 0)
                : this;
    }

    /// @param byCustomer the units removed by the customer's choice; the others are the shop's
    ///   fault
    public BillingBasis without(List<OrderLine> units, List<OrderLine> byCustomer, boolean isPaid) {
        var rest =
                with(
                        lines.stream()
                                .map(it ->
                                        it.without(
                                                it.countIn(units), it.countIn(byCustomer), isPaid))
                                .toList());
        return rest.keepsNothing() ? rest.deferring(Deferral.NONE) : rest;
    }

    public Deferral deferred() {
        return Objects.requireNonNullElse(deferral, Deferral.NONE);
    }

    public BillingBasis deferring(Deferral next) {
        return withDeferral(next.total() == 0 ? null : next);
    }

    /// Turns all but a part of the deferral into goodwill, which leaves the order's total as it is.
    public BillingBasis waivingAllBut(Deferral rest) {
        var all = deferred();
        return deferring(rest)
                .plusGoodwill(all.delivery() - rest.delivery(), new AmountFor.Delivery())
                .with(
                        lines.stream()
                                .map(it ->
                                        it.plusGoodwill(
                                                all.discountOf(it.productId)
                                                        - rest.discountOf(it.productId)))
                                .toList());
    }

    public BillingBasis plusGoodwill(long amount, AmountFor subject) {
        return switch (subject) {
            case AmountFor.Wine(var wine) ->
                    with(
                            lines.stream()
                                    .map(it ->
                                            it.productId.equals(wine)
                                                    ? it.plusGoodwill(amount)
                                                    : it)
                                    .toList());
            case AmountFor.WholeOrder _ -> plus(amount, 0, 0);
            case AmountFor.Delivery _ -> plus(0, amount, 0);
        };
    }

    /// @param amount the deduction in minor units; negative to reverse an earlier one
    public BillingBasis plusDeduction(long amount) {
        return plus(0, 0, amount);
    }

    /// Keeps only terms that can save anything.
    @Override
    public BillingBasis withPriceTerms(@Nullable PriceTerms terms) {
        boolean canSave = terms != null && (terms.offersSavings() || terms.promoCode() != null);
        return with().priceTerms(canSave ? terms : null)
                .dissolvesCases((terms != null && !terms.cases().isEmpty()) ? Boolean.TRUE : null)
                .build();
    }

    /// Returns the basis of a new order for the remaining units of this one, under the same terms.
    /// It redeems its own promo code.
    public BillingBasis forSuccessor(List<LineItem> remaining) {
        return priceTerms == null
                ? NONE
                : NONE.withPriceTerms(
                        new PriceTerms(
                                priceTerms.wines(),
                                priceTerms.rules(),
                                completeCasesIn(remaining)));
    }

    /// Returns the mixed cases that these lines fill.
    public List<PriceTerms.MixedCase> completeCasesIn(List<LineItem> items) {
        return priceTerms == null ? List.of() : priceTerms.completeCasesIn(unitsOf(items));
    }

    private static Map<ProductId, Integer> unitsOf(List<LineItem> items) {
        return items.stream()
                .collect(Collectors.toMap(LineItem::productId, LineItem::quantity, Integer::sum));
    }

    /// Returns whether the order has an automatic discount or a mixed case among its terms.
    public boolean offersSavings() {
        return priceTerms != null && priceTerms.offersSavings();
    }

    /// Returns the lines with their savings and their share of the promo code, as if its minimum
    /// were met. The code discounts them as it would a new basket. If its terms are unknown, each
    /// unit keeps the share that it was ordered with.
    ///
    /// @param kept the lines without any discount
    public List<LineItem> withDiscounts(List<LineItem> kept) {
        var facts = linesByWine();
        var saved = withSavings(kept, facts);
        var terms = Objects.requireNonNullElse(priceTerms, PriceTerms.NONE);
        var code = terms.promoCode();
        if (code == null) {
            return saved.stream()
                    .map(it ->
                            it.plusCouponShare(
                                    Math.min(
                                            it.price(),
                                            facts.apply(it.productId())
                                                    .couponShareOf(it.quantity()))))
                    .toList();
        }
        var eligibility = terms.eligibilityFor(code);
        var eligible =
                saved.stream().filter(it -> eligibility.test(it.productId(), it.saving())).toList();
        return DiscountShares.add(
                saved,
                code.discountOn(eligible.stream().mapToLong(LineItem::price).sum()),
                eligible.stream().map(LineItem::productId).collect(Collectors.toSet()));
    }

    /// Returns the lines with their savings, if the customer keeps their units. Units that are
    /// missing through the shop's fault still count, and each line's saving is averaged over its
    /// units.
    private List<LineItem> withSavings(List<LineItem> kept, Function<ProductId, Line> facts) {
        if (priceTerms == null) {
            return kept;
        }
        var savings = PriceTerms.sumByWine(savingsOn(priceTerms, kept, facts));
        return kept.stream()
                .map(it ->
                        it.quantity() == 0
                                ? it
                                : it.plusSaving(
                                        Math.ceilDiv(
                                                Math.multiplyExact(
                                                        savings.getOrDefault(it.productId(), 0L),
                                                        it.quantity()),
                                                countedUnitsOf(it, facts))))
                .toList();
    }

    /// Splits the savings of a bill's lines among the rules and mixed cases that they come from.
    public List<NamedSaving> savingsByName(Bill bill) {
        if (priceTerms == null || bill.lines().stream().allMatch(it -> it.saving() == 0)) {
            return List.of();
        }
        var basis = completedBy(bill);
        var earned = basis.savingsOn(priceTerms, bill.lines(), basis.linesByWine());
        List<PriceTerms.Saving> parts = new ArrayList<>();
        for (var line : bill.lines()) {
            var wine = line.productId();
            long rest = line.saving();
            for (var saving : earned.stream().filter(it -> it.productId().equals(wine)).toList()) {
                long part = Math.min(rest, saving.amount());
                parts.add(new PriceTerms.Saving(wine, saving.name(), part));
                rest -= part;
            }
            // What is left is a saving that a return would otherwise have taken away.
            if (rest > 0) {
                parts.add(
                        new PriceTerms.Saving(
                                wine, basis.nameOfFirstSaving(priceTerms, bill), rest));
            }
        }
        return PriceTerms.sumByName(parts);
    }

    /// Returns the name of the first saving on the units as they were ordered.
    private LocalizedText nameOfFirstSaving(PriceTerms terms, Bill bill) {
        var ordered =
                bill.lines().stream()
                        .map(it -> it.priced().withQuantity(lineOf(it.productId()).ordered))
                        .toList();
        return Stream.of(
                        terms.savingsOn(ordered).stream().map(PriceTerms.Saving::name),
                        terms.cases().stream().map(PriceTerms.MixedCase::name),
                        terms.rules().stream().map(PriceTerms.Rule::name))
                .flatMap(it -> it)
                .findFirst()
                .orElseThrow();
    }

    /// Returns what one of each complete mixed case of a bill saves, by the ID of the case.
    public Map<UUID, Long> savingOfEachCase(Bill bill) {
        if (priceTerms == null || priceTerms.cases().isEmpty() || bill.saving() == 0) {
            return Map.of();
        }
        var counted = counted(bill.lines(), completedBy(bill).linesByWine());
        return appliedTo(counted, priceTerms).savingsByCase(priced(counted)).entrySet().stream()
                .collect(
                        Collectors.toMap(
                                it -> it.getKey().id(),
                                it -> PriceTerms.sumOf(it.getValue()) / it.getKey().quantity()));
    }

    private List<PriceTerms.Saving> savingsOn(
            PriceTerms terms, List<LineItem> kept, Function<ProductId, Line> facts) {
        var counted = counted(kept, facts);
        return appliedTo(counted, terms).savingsOn(priced(counted));
    }

    private PriceTerms appliedTo(List<LineItem> counted, PriceTerms terms) {
        return Boolean.TRUE.equals(dissolvesCases)
                ? terms.withCompleteCasesIn(unitsOf(counted))
                : terms;
    }

    private static List<LineItem> counted(List<LineItem> kept, Function<ProductId, Line> facts) {
        return kept.stream().map(it -> it.withUnits(countedUnitsOf(it, facts))).toList();
    }

    private static List<PricedLine> priced(List<LineItem> items) {
        return items.stream().map(LineItem::priced).toList();
    }

    private static int countedUnitsOf(LineItem kept, Function<ProductId, Line> facts) {
        return kept.quantity() + facts.apply(kept.productId()).removedByShop;
    }

    private BillingBasis plus(long forOrder, long forDelivery, long deduction) {
        return with().goodwill(goodwill + forOrder)
                .deliveryGoodwill(deliveryGoodwill + forDelivery)
                .deducted(deducted + deduction)
                .build();
    }

    private BillingBasis with(List<Line> next) {
        return withLines(next);
    }

    public boolean keepsNothing() {
        return lines.stream().allMatch(it -> it.kept == 0);
    }

    /// Returns whether the order keeps units, and staff have refunded no amount for it. If such an
    /// order costs nothing, its coupon has paid for it.
    public boolean keepsUnitsWithoutGoodwill() {
        return !keepsNothing()
                && goodwill + deliveryGoodwill == 0
                && lines.stream().allMatch(it -> it.goodwill == 0);
    }

    /// Returns whether units were cancelled or refunded after the payment.
    public boolean hasRefundedUnits() {
        return lines.stream().anyMatch(it -> it.refunded > 0);
    }

    public Line lineOf(ProductId wine) {
        return lines.stream().filter(it -> it.productId.equals(wine)).findAny().orElseThrow();
    }

    /// Returns [#lineOf] with an index. The search for the lowest price looks up every line
    /// thousands of times.
    public Function<ProductId, Line> linesByWine() {
        var index =
                lines.stream()
                        .collect(Collectors.toMap(Line::productId, it -> it, (first, _) -> first));
        return wine -> Objects.requireNonNull(index.get(wine));
    }

    /// What has become of the units of one wine.
    ///
    /// @param couponShare the coupon discount on all ordered units, in minor units
    /// @param removedByShop the units that have left the order through no choice of the customer
    /// @param refunded the units that have left the order since the payment
    /// @param refundedOnRequest the refunded units that were removed by the customer's choice
    /// @param goodwill what staff have refunded as amounts for this wine
    @RecordBuilder
    public record Line(
            ProductId productId,
            int ordered,
            long couponShare,
            int kept,
            int removedByShop,
            int refunded,
            int refundedOnRequest,
            long goodwill)
            implements BillingBasisLineBuilder.With {

        private static Line of(LineItem item) {
            return new Line(
                    item.productId(),
                    item.quantity(),
                    item.couponShare(),
                    item.quantity(),
                    0,
                    0,
                    0,
                    item.goodwill());
        }

        /// Returns the units that were paid for.
        public int bought() {
            return kept + refunded;
        }

        private long couponShareOf(int units) {
            return units == 0 ? 0 : Math.ceilDiv(Math.multiplyExact(couponShare, units), ordered);
        }

        private int countIn(List<OrderLine> units) {
            return OrderLine.quantityOf(productId, units);
        }

        private Line without(int units, int byCustomer, boolean isPaid) {
            return with().kept(kept - units)
                    .removedByShop(removedByShop + units - byCustomer)
                    .refunded(refunded + (isPaid ? units : 0))
                    .refundedOnRequest(refundedOnRequest + (isPaid ? byCustomer : 0))
                    .build();
        }

        private Line plusGoodwill(long amount) {
            return withGoodwill(goodwill + amount);
        }
    }
}
