package com.winemall.product.discounts;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceRequest.OrderedCase;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PriceTerms.Rule;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.product.catalogue.ProductQueryRepository;
import com.winemall.product.stock.PriceTermsSource;
import com.winemall.product.wine.Product;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Selects the discount rules and mixed cases of an order or a quote. Both get them from
/// [Basket#terms], so they cannot differ.
@Component
class PriceTermsService implements PriceTermsSource {

    private final DiscountRuleCache rules;
    private final MixedCaseRepository cases;
    private final ProductQueryRepository products;

    PriceTermsService(
            DiscountRuleCache rules, MixedCaseRepository cases, ProductQueryRepository products) {
        this.rules = rules;
        this.cases = cases;
        this.products = products;
    }

    /// Needs one query for the wines and one for the cases, and neither unless an order has a promo
    /// code, a mixed case, or a wine that a rule may select.
    @Override
    public Map<CommandId, PriceTerms> termsOf(List<ReserveStock> commands, Instant now) {
        Map<CommandId, Basket> baskets = new HashMap<>();
        for (var command : commands) {
            basketOf(command, now)
                    .filter(Basket::mayHaveTerms)
                    .ifPresent(it -> baskets.put(command.commandId(), it));
        }
        if (baskets.isEmpty()) {
            return Map.of();
        }
        var productIds =
                baskets.values().stream()
                        .flatMap(it -> it.units().keySet().stream())
                        .distinct()
                        .toList();
        var wines =
                products.priceFacts(productIds, now).stream()
                        .collect(Collectors.toMap(PriceTerms.Wine::productId, it -> it));
        var mixedCases = casesOf(baskets.values());

        Map<CommandId, PriceTerms> termsByCommand = new HashMap<>();
        baskets.forEach((commandId, basket) -> {
            var terms = basket.terms(wines, mixedCases);
            if (basket.hasPromoCode() || !terms.rules().isEmpty() || !terms.cases().isEmpty()) {
                termsByCommand.put(commandId, terms);
            }
        });
        return Map.copyOf(termsByCommand);
    }

    @Override
    public List<PriceTerms.Wine> priceFacts(Collection<ProductId> ids, Instant now) {
        return products.priceFacts(ids, now);
    }

    /// Returns the terms that an order of these lines would get now.
    PriceTerms termsOf(
            List<OrderLine> lines,
            List<OrderedCase> orderedCases,
            Collection<CustomerGroupId> groups,
            ProductsById wines,
            Instant now) {
        var basket = new Basket(unitsOf(lines), rules.rulesFor(groups, now), orderedCases, false);
        var facts =
                wines.found().values().stream()
                        .collect(
                                Collectors.toMap(
                                        Product::id,
                                        it ->
                                                new PriceTerms.Wine(
                                                        it.id(),
                                                        it.wine().type().name(),
                                                        it.priceBefore() != null)));
        return basket.terms(facts, casesOf(List.of(basket)));
    }

    /// Returns the units of each wine, in the order of the lines.
    private static Map<ProductId, Integer> unitsOf(List<OrderLine> lines) {
        return lines.stream()
                .collect(
                        Collectors.toMap(
                                OrderLine::productId,
                                OrderLine::quantity,
                                Integer::sum,
                                LinkedHashMap::new));
    }

    private Optional<Basket> basketOf(ReserveStock command, Instant now) {
        var priceRequest = command.priceRequest();
        if (priceRequest == null) {
            return Optional.empty();
        }
        var units = unitsOf(command.lines());
        boolean hasListPrices =
                command.saleId() == null
                        && command.lines().stream()
                                .allMatch(it -> it.unitPrice() == null && it.itemId() == null);
        return Optional.of(
                hasListPrices
                        ? new Basket(
                                units,
                                rules.rulesFor(priceRequest.groups(), now),
                                priceRequest.cases(),
                                priceRequest.hasPromoCode())
                        : new Basket(units, List.of(), List.of(), priceRequest.hasPromoCode()));
    }

    private Map<UUID, MixedCase> casesOf(Collection<Basket> baskets) {
        return cases.notArchived(
                baskets.stream()
                        .flatMap(it -> it.cases().stream())
                        .map(OrderedCase::caseId)
                        .distinct()
                        .toList());
    }

    /// @param rules the rules that apply to the customer, whichever wines they select
    private record Basket(
            Map<ProductId, Integer> units,
            List<Rule> rules,
            List<OrderedCase> cases,
            boolean hasPromoCode) {

        boolean mayHaveTerms() {
            return hasPromoCode
                    || !cases.isEmpty()
                    || rules.stream().anyMatch(it -> maySelect(it.wines()));
        }

        private boolean maySelect(WineSelection selection) {
            return !selection.types().isEmpty()
                    || units.keySet().stream().anyMatch(id -> selection.includes(id, null));
        }

        PriceTerms terms(Map<ProductId, PriceTerms.Wine> facts, Map<UUID, MixedCase> mixedCases) {
            var wines =
                    units.keySet().stream()
                            .flatMap(id -> Stream.ofNullable(facts.get(id)))
                            .toList();
            var selecting =
                    rules.stream()
                            .filter(rule ->
                                    wines.stream()
                                            .anyMatch(it ->
                                                    rule.wines()
                                                            .includes(it.productId(), it.type())))
                            .map(this::narrowed)
                            .toList();
            return new PriceTerms(wines, selecting, orderedCases(mixedCases))
                    .withCompleteCasesIn(units);
        }

        /// Drops the IDs of other wines, so that a long list does not travel with every order. The
        /// rule selects one of the basket's wines, so its selection cannot become empty, which
        /// means all.
        private Rule narrowed(Rule rule) {
            var productIds = rule.wines().productIds().stream().filter(units::containsKey).toList();
            return new Rule(
                    rule.name(),
                    rule.percent(),
                    rule.minimumBottles(),
                    new WineSelection(rule.wines().types(), productIds));
        }

        private List<PriceTerms.MixedCase> orderedCases(Map<UUID, MixedCase> mixedCases) {
            Map<UUID, Integer> ordered = new LinkedHashMap<>();
            cases.forEach(it -> ordered.merge(it.caseId(), it.quantity(), Integer::sum));
            List<PriceTerms.MixedCase> known = new ArrayList<>();
            ordered.forEach((id, quantity) -> {
                var mixed = mixedCases.get(id);
                if (mixed != null) {
                    known.add(mixed.times(quantity));
                }
            });
            return known;
        }
    }
}
