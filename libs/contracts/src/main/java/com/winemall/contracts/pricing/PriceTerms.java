package com.winemall.contracts.pricing;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The automatic discounts and mixed cases under which an order was priced. [#savingsOn] is the one
/// pricing function of the quote, the order and all later changes (ADR 112). Amounts are in minor
/// units.
///
/// @param wines what the terms need to know about each wine of the order
/// @param rules the automatic discounts that the customer could get
/// @param cases the mixed cases that the order's lines fill
/// @param promoCode the terms of the redeemed promo code; absent if the order has none, or if each
///   unit keeps its share of the code's discount
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record PriceTerms(
        List<Wine> wines,
        List<Rule> rules,
        List<MixedCase> cases,
        @Nullable PromoCodeTerms promoCode)
        implements PriceTermsBuilder.With {

    public static final PriceTerms NONE = new PriceTerms(List.of(), List.of(), List.of());

    public PriceTerms {
        wines = List.copyOf(wines);
        rules = List.copyOf(rules);
        cases = List.copyOf(cases);
    }

    /// Creates terms without a promo code.
    public PriceTerms(List<Wine> wines, List<Rule> rules, List<MixedCase> cases) {
        this(wines, rules, cases, null);
    }

    /// Returns whether there is an automatic discount or a mixed case.
    public boolean offersSavings() {
        return !(rules.isEmpty() && cases.isEmpty());
    }

    /// Returns the terms of an order that does not have the list prices, or waits for its stock.
    public PriceTerms withoutSavings() {
        return new PriceTerms(wines, List.of(), List.of());
    }

    /// Returns whether a wine that saves this amount is neither reduced nor discounted.
    public boolean isFullPrice(ProductId wine, long saving) {
        return isFullPrice(wineOf(wine).orElse(null), saving);
    }

    /// Returns the wine's type, or null if it is unknown.
    public @Nullable String typeOf(ProductId wine) {
        return wineOf(wine).map(Wine::type).orElse(null);
    }

    /// Returns what these lines save on their list prices.
    ///
    /// The units beyond those of the ordered cases are singles, and each line's singles get its
    /// best rule. Each complete mixed case saves the difference to its own price, or what its
    /// bottles would save as singles if that is more. Reduced wines count towards a minimum and get
    /// nothing. Goods do neither.
    ///
    /// @param lines one line for each wine
    public List<Saving> savingsOn(List<PricedLine> lines) {
        var discounts = discountsReachedBy(lines);
        List<Saving> savings = new ArrayList<>();
        completeCasesIn(quantitiesOf(lines))
                .forEach(it -> savings.addAll(it.savingsOn(lines, discounts)));
        savings.addAll(discounts.savingsOn(singlesBeyond(cases, lines)));
        savings.removeIf(it -> it.amount() == 0);
        return savings;
    }

    /// Returns the part of [#savingsOn] that belongs to each complete mixed case.
    public Map<MixedCase, List<Saving>> savingsByCase(List<PricedLine> lines) {
        var discounts = discountsReachedBy(lines);
        return completeCasesIn(quantitiesOf(lines)).stream()
                .collect(Collectors.toMap(it -> it, it -> it.savingsOn(lines, discounts)));
    }

    private Discounts discountsReachedBy(List<PricedLine> lines) {
        var excluded = cases.stream().filter(it -> !it.getsDiscounts()).toList();
        var counted = singlesOf(singlesBeyond(excluded, lines));
        return new Discounts(
                rules.stream()
                        .filter(it -> it.bottlesAmong(counted) >= it.minimumBottles())
                        .toList(),
                winesById());
    }

    /// Returns the sum of [#savingsOn] for each wine that saves anything.
    public Map<ProductId, Long> savingsByWine(List<PricedLine> lines) {
        return sumByWine(savingsOn(lines));
    }

    public static long sumOf(List<Saving> savings) {
        return savings.stream().mapToLong(Saving::amount).sum();
    }

    /// Like [#savingsByWine], for a caller that already has the result of [#savingsOn].
    public static Map<ProductId, Long> sumByWine(List<Saving> savings) {
        return savings.stream()
                .collect(Collectors.toMap(Saving::productId, Saving::amount, Long::sum));
    }

    /// Returns the sum of [#savingsOn] for each rule and mixed case that saves anything.
    public List<NamedSaving> savingsByName(List<PricedLine> lines) {
        return sumByName(savingsOn(lines));
    }

    /// Like [#savingsByName], for a caller that already has the savings of each wine.
    public static List<NamedSaving> sumByName(List<Saving> savings) {
        Map<LocalizedText, Long> sums = new LinkedHashMap<>();
        savings.forEach(it -> sums.merge(it.name(), it.amount(), Long::sum));
        return sums.entrySet().stream()
                .filter(it -> it.getValue() != 0)
                .map(it -> new NamedSaving(it.getKey(), it.getValue()))
                .toList();
    }

    /// Returns the lines that list the [OrderItems] of these wines.
    public List<PricedLine> itemsOf(List<PricedLine> lines) {
        if (cases.isEmpty()) {
            return lines;
        }
        var byWine = lines.stream().collect(Collectors.toMap(PricedLine::productId, it -> it));
        return OrderItems.linesOf(
                OrderItems.of(this, quantitiesOf(lines)).bought(),
                wine -> Objects.requireNonNull(byWine.get(wine)));
    }

    /// Returns the mixed cases that these units fill, each with the number of its complete cases.
    /// An earlier case gets the units first.
    public List<MixedCase> completeCasesIn(Map<ProductId, Integer> units) {
        var left = new HashMap<>(units);
        List<MixedCase> complete = new ArrayList<>();
        for (var mixed : cases) {
            var filled = mixed.limitedTo(left);
            if (filled.quantity() > 0) {
                complete.add(filled);
                filled.parts()
                        .forEach(it ->
                                left.merge(
                                        it.productId(),
                                        -it.quantity() * filled.quantity(),
                                        Integer::sum));
            }
        }
        return List.copyOf(complete);
    }

    /// Returns these terms for another order: with only the mixed cases that the units fill, and
    /// without the promo code.
    public PriceTerms withCompleteCasesIn(Map<ProductId, Integer> units) {
        return withCases(completeCasesIn(units));
    }

    /// Looks up the wine of each line once, because every rule asks for it.
    public List<Single> singlesOf(List<PricedLine> lines) {
        var byId = winesById();
        return lines.stream().map(it -> new Single(it, byId.get(it.productId()))).toList();
    }

    /// Returns whether a promo code applies to a wine that saves an amount.
    public BiPredicate<ProductId, Long> eligibilityFor(PromoCodeTerms code) {
        var byId = winesById();
        return (id, saving) -> {
            var wine = byId.get(id);
            return code.appliesTo(id, wine == null ? null : wine.type(), isFullPrice(wine, saving));
        };
    }

    private static boolean isFullPrice(@Nullable Wine wine, long saving) {
        return saving == 0 && (wine == null || !wine.reduced());
    }

    private Map<ProductId, Wine> winesById() {
        return wines.stream()
                .collect(Collectors.toMap(Wine::productId, it -> it, (first, _) -> first));
    }

    public Optional<Wine> wineOf(ProductId id) {
        return wines.stream().filter(it -> it.productId().equals(id)).findAny();
    }

    private static List<PricedLine> singlesBeyond(List<MixedCase> cases, List<PricedLine> lines) {
        Map<ProductId, Integer> packed = new HashMap<>();
        for (var mixed : cases) {
            mixed.parts()
                    .forEach(it ->
                            packed.merge(
                                    it.productId(),
                                    it.quantity() * mixed.quantity(),
                                    Integer::sum));
        }
        return lines.stream()
                .map(it ->
                        it.withQuantity(
                                Math.max(
                                        0, it.quantity() - packed.getOrDefault(it.productId(), 0))))
                .toList();
    }

    private static Map<ProductId, Integer> quantitiesOf(List<PricedLine> lines) {
        return lines.stream()
                .collect(
                        Collectors.toMap(
                                PricedLine::productId,
                                PricedLine::quantity,
                                Integer::sum,
                                LinkedHashMap::new));
    }

    /// The facts about an ordered product that decide which discounts apply to it.
    ///
    /// @param type the wine type, such as `RED`
    /// @param reduced whether the wine is sold below its regular price
    public record Wine(ProductId productId, String type, boolean reduced) {}

    /// Units of one wine that a rule may apply to.
    ///
    /// @param wine absent if the terms do not know the product
    public record Single(PricedLine line, @Nullable Wine wine) {}

    /// An automatic discount.
    ///
    /// @param percent the discount, from 1 to 100
    /// @param minimumBottles the bottles of the selected wines that an order needs
    public record Rule(LocalizedText name, int percent, int minimumBottles, WineSelection wines) {

        /// Returns the bottles of these singles that count towards the minimum.
        public int bottlesAmong(List<Single> singles) {
            return singles.stream()
                    .filter(this::selects)
                    .mapToInt(it -> it.line().bottles().count())
                    .sum();
        }

        /// Returns whether these singles get the discount once its minimum is reached.
        public boolean benefits(Single single) {
            var wine = single.wine();
            return selects(single)
                    && single.line().bottles().count() > 0
                    && (wine == null || !wine.reduced());
        }

        private boolean selects(Single single) {
            var wine = single.wine();
            return wines.includes(single.line().productId(), wine == null ? null : wine.type());
        }

        /// Rounds down for each unit, so that all units of a line have the same price.
        private long savingOn(PricedLine line) {
            return Math.multiplyExact(
                    Math.multiplyExact(line.unitPrice(), percent) / 100, line.quantity());
        }
    }

    /// The rules whose minimum an order reaches.
    private static final class Discounts {

        private final List<Rule> reached;
        private final Map<ProductId, Wine> wines;

        Discounts(List<Rule> reached, Map<ProductId, Wine> wines) {
            this.reached = reached;
            this.wines = wines;
        }

        /// Gives each line its best rule.
        List<Saving> savingsOn(List<PricedLine> lines) {
            List<Saving> savings = new ArrayList<>();
            for (var line : lines) {
                var single = new Single(line, wines.get(line.productId()));
                reached.stream()
                        .filter(rule -> rule.benefits(single))
                        .max(Comparator.comparingInt(Rule::percent))
                        .map(rule -> new Saving(line.productId(), rule.name(), rule.savingOn(line)))
                        .ifPresent(savings::add);
            }
            return savings;
        }
    }

    /// A selection of wines at one price, and how many of it the customer orders.
    ///
    /// @param price the price of one case
    /// @param quantity the number of cases ordered
    /// @param parts the units of each wine in one case
    /// @param discountable true if its bottles count towards automatic discounts, and get them
    ///   where that is cheaper than `price`; absent if they do neither. It is stored so that the
    ///   amounts of an order never change
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @RecordBuilder
    public record MixedCase(
            UUID id,
            LocalizedText name,
            long price,
            int quantity,
            List<Part> parts,
            @Nullable Boolean discountable)
            implements PriceTermsMixedCaseBuilder.With {

        public MixedCase {
            parts = List.copyOf(parts);
        }

        /// Creates the case of a new order.
        public MixedCase(UUID id, LocalizedText name, long price, int quantity, List<Part> parts) {
            this(id, name, price, quantity, parts, true);
        }

        MixedCase limitedTo(Map<ProductId, Integer> units) {
            int complete =
                    parts.stream()
                            .mapToInt(it -> units.getOrDefault(it.productId(), 0) / it.quantity())
                            .reduce(quantity, Math::min);
            return withQuantity(complete);
        }

        /// Returns the units of a wine in all of these cases.
        public int unitsOf(ProductId wine) {
            return parts.stream()
                    .filter(it -> it.productId().equals(wine))
                    .mapToInt(it -> it.quantity() * quantity)
                    .sum();
        }

        private long listPriceIn(List<PricedLine> lines) {
            return parts.stream().mapToLong(it -> it.listPriceIn(lines)).sum();
        }

        private boolean getsDiscounts() {
            return Boolean.TRUE.equals(discountable);
        }

        /// Returns the better of its own saving and the discounts on its bottles.
        private List<Saving> savingsOn(List<PricedLine> lines, Discounts discounts) {
            var own = savingsOn(lines);
            if (!getsDiscounts() || discounts.reached.isEmpty()) {
                return own;
            }
            var asSingles =
                    discounts.savingsOn(
                            lines.stream()
                                    .filter(it -> unitsOf(it.productId()) > 0)
                                    .map(it -> it.withQuantity(unitsOf(it.productId())))
                                    .toList());
            return sumOf(asSingles) > sumOf(own) ? asSingles : own;
        }

        /// Shares the saving by list price. The running total is rounded, so the shares sum
        /// exactly.
        private List<Saving> savingsOn(List<PricedLine> lines) {
            long listPrice = listPriceIn(lines);
            if (listPrice <= price) {
                return List.of();
            }
            List<Saving> savings = new ArrayList<>();
            long cumulativePrice = 0;
            long shared = 0;
            for (var part : parts) {
                cumulativePrice += part.listPriceIn(lines);
                long next =
                        BigInteger.valueOf(listPrice - price)
                                .multiply(BigInteger.valueOf(cumulativePrice))
                                .divide(BigInteger.valueOf(listPrice))
                                .longValueExact();
                savings.add(new Saving(part.productId(), name, (next - shared) * quantity));
                shared = next;
            }
            return List.copyOf(savings);
        }
    }

    /// The units of one wine in a mixed case.
    public record Part(ProductId productId, int quantity) {

        private long listPriceIn(List<PricedLine> lines) {
            return lines.stream()
                    .filter(it -> it.productId().equals(productId))
                    .mapToLong(it -> it.unitPrice() * quantity)
                    .sum();
        }
    }

    /// What one wine saves through one rule or mixed case.
    ///
    /// @param name the name of the rule or the case
    public record Saving(ProductId productId, LocalizedText name, long amount) {}
}
