package com.winemall.product.discounts;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PriceTerms.Rule;
import com.winemall.contracts.pricing.PricedLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// An automatic discount on one wine.
///
/// @param name the name of the rule
/// @param percent the discount, in percent
/// @param minimumBottles the bottles that an order needs
/// @param price the price of `units` units with the discount, in minor units of the shop's currency
/// @param units the units of this wine that reach the minimum
record WineDiscount(LocalizedText name, int percent, int minimumBottles, long price, int units) {

    /// Returns the discounts by rising quantity, without those that a better one always replaces.
    ///
    /// @param unit one unit of the wine
    static List<WineDiscount> of(PricedLine unit, PriceTerms terms) {
        var single = terms.singlesOf(List.of(unit)).getFirst();
        var candidates =
                terms.rules().stream()
                        .filter(rule -> rule.benefits(single))
                        .sorted(
                                Comparator.comparingInt((Rule rule) -> unitsFor(rule, unit))
                                        .thenComparingInt(it -> -it.percent()))
                        .toList();
        List<WineDiscount> discounts = new ArrayList<>();
        for (var candidate : candidates) {
            if (discounts.isEmpty() || candidate.percent() > discounts.getLast().percent()) {
                discounts.add(atMinimum(candidate, unit, terms));
            }
        }
        return discounts;
    }

    private static int unitsFor(Rule rule, PricedLine unit) {
        return Math.ceilDiv(rule.minimumBottles(), unit.bottles().count());
    }

    private static WineDiscount atMinimum(Rule rule, PricedLine unit, PriceTerms terms) {
        int units = unitsFor(rule, unit);
        long saving =
                terms.savingsByWine(List.of(unit.withQuantity(units)))
                        .getOrDefault(unit.productId(), 0L);
        return new WineDiscount(
                rule.name(),
                rule.percent(),
                rule.minimumBottles(),
                unit.unitPrice() * units - saving,
                units);
    }
}
