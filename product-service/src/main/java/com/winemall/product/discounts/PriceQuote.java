package com.winemall.product.discounts;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.coupon.CouponCommand.DiscountableLine;
import com.winemall.contracts.order.PurchaseVat;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PriceTerms.Rule;
import com.winemall.contracts.pricing.PricedLine;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// What a basket costs.
///
/// @param subtotal the sum of the list prices, in minor units of the shop's currency
/// @param saving the sum of `savings`, in minor units of the shop's currency
/// @param savings the saving of each discount rule and mixed case
/// @param total the total with delivery and without a promo code, in minor units of the shop's
///   currency
/// @param vat the VAT included in `total`, in minor units of the shop's currency; 0 without a rate
/// @param promoCodes the total with each requested code, the lowest first
/// @param items each mixed case, and then the singles of each wine
/// @param lines one line for each wine
/// @param next the nearest discount that more bottles would reach; absent if there is none
record PriceQuote(
        long subtotal,
        long saving,
        List<NamedSaving> savings,
        long total,
        long vat,
        List<QuotedPromoCode> promoCodes,
        List<QuotedItem> items,
        List<QuotedLine> lines,
        @Nullable NextDiscount next) {

    static PriceQuote of(
            PriceQuoteRequest request, List<PricedLine> lines, PriceTerms terms, long chargeMin) {
        var savings = terms.savingsOn(lines);
        var discountable = DiscountableLine.allOf(lines, terms);
        long subtotal = lines.stream().mapToLong(PricedLine::amount).sum();
        long saving = PriceTerms.sumOf(savings);
        long total = subtotal - saving + request.delivery();
        return new PriceQuote(
                subtotal,
                saving,
                PriceTerms.sumByName(savings),
                total,
                PurchaseVat.includedIn(total, request.vatPercent()),
                QuotedPromoCode.allOf(request, discountable, subtotal, chargeMin),
                itemsOf(lines, terms),
                discountable.stream()
                        .map(it -> new QuotedLine(it.productId(), it.amount(), it.fullPrice()))
                        .toList(),
                nextDiscount(lines, terms).orElse(null));
    }

    private static List<QuotedItem> itemsOf(List<PricedLine> lines, PriceTerms terms) {
        Map<UUID, Long> caseSavings = new HashMap<>();
        terms.savingsByCase(lines)
                .forEach((mixed, it) -> caseSavings.put(mixed.id(), PriceTerms.sumOf(it)));
        return terms.itemsOf(lines).stream()
                .map(it -> {
                    var id = it.productId().value();
                    long saving = caseSavings.getOrDefault(id, 0L);
                    return new QuotedItem(
                            id, it.amount(), saving > 0 ? it.amount() - saving : null);
                })
                .toList();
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

    /// A mixed case or the singles of one wine in a price quote.
    ///
    /// @param id the mixed case ID or the product ID
    /// @param amount the list price of all its units, in minor units of the shop's currency
    /// @param afterSaving the price of all its cases after their saving, in minor units of the
    ///   shop's currency; present only for a mixed case that saves anything
    record QuotedItem(UUID id, long amount, @Nullable Long afterSaving) {}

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
