package com.winemall.product.discounts;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PriceTerms.Rule;
import com.winemall.contracts.pricing.PricedLine;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// What a basket costs before promo codes and delivery.
///
/// @param subtotal the sum of the list prices, in minor units of the shop's currency
/// @param saving the sum of `savings`, in minor units of the shop's currency
/// @param savings the saving of each discount rule and mixed case
/// @param lines one line for each wine
/// @param next the nearest discount that more bottles would reach; absent if there is none
record PriceQuote(
        long subtotal,
        long saving,
        List<NamedSaving> savings,
        List<QuotedLine> lines,
        @Nullable NextDiscount next) {

    static PriceQuote of(List<PricedLine> lines, PriceTerms terms) {
        var savings = terms.savingsOn(lines);
        var byWine = PriceTerms.sumByWine(savings);
        return new PriceQuote(
                lines.stream().mapToLong(it -> it.unitPrice() * it.quantity()).sum(),
                PriceTerms.sumOf(savings),
                PriceTerms.sumByName(savings),
                lines.stream()
                        .map(it -> quoted(it, byWine.getOrDefault(it.productId(), 0L), terms))
                        .toList(),
                nextDiscount(lines, terms).orElse(null));
    }

    private static QuotedLine quoted(PricedLine line, long saving, PriceTerms terms) {
        boolean isReduced =
                terms.wineOf(line.productId()).filter(PriceTerms.Wine::reduced).isPresent();
        return new QuotedLine(
                line.productId(),
                line.unitPrice() * line.quantity() - saving,
                saving == 0 && !isReduced);
    }

    private static Optional<NextDiscount> nextDiscount(List<PricedLine> lines, PriceTerms terms) {
        var singles =
                terms.singlesOf(terms.itemsOf(lines)).stream()
                        .filter(it -> it.wine() != null)
                        .toList();
        var counted = terms.singlesOf(lines);
        var reached =
                terms.rules().stream()
                        .filter(it -> it.bottlesAmong(counted) >= it.minimumBottles())
                        .toList();
        // Computed once for each line, so that the time grows linearly with the number of rules.
        int[] percents = singles.stream().mapToInt(it -> bestPercent(it, reached)).toArray();
        return terms.rules().stream()
                .filter(rule ->
                        IntStream.range(0, percents.length)
                                .anyMatch(i ->
                                        rule.percent() > percents[i]
                                                && rule.benefits(singles.get(i))))
                .map(rule ->
                        new NextDiscount(
                                rule.name(),
                                rule.percent(),
                                rule.minimumBottles() - rule.bottlesAmong(counted)))
                .min(
                        Comparator.comparingInt(NextDiscount::bottles)
                                .thenComparingInt(it -> -it.percent()));
    }

    private static int bestPercent(PriceTerms.Single single, List<Rule> rules) {
        return rules.stream()
                .filter(it -> it.benefits(single))
                .mapToInt(Rule::percent)
                .max()
                .orElse(0);
    }

    /// One wine of a price quote.
    ///
    /// @param productId the product ID
    /// @param amount the price of all its units after savings, in minor units of the shop's
    ///   currency
    /// @param fullPrice whether the wine is not reduced and saves nothing
    record QuotedLine(ProductId productId, long amount, boolean fullPrice) {}

    /// A discount that a basket has not reached yet.
    ///
    /// @param name the name of the rule
    /// @param percent the discount, in percent
    /// @param bottles the number of further bottles needed
    record NextDiscount(LocalizedText name, int percent, int bottles) {}
}
