package com.winemall.order.invoices;

import com.winemall.contracts.Language;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.OrderItems;
import com.winemall.contracts.pricing.OrderItems.Item;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.backoffice.statement.AmountBreakdown;
import com.winemall.order.backoffice.statement.AmountBreakdown.Wine;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.invoices.document.Invoice;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Turns booked lines, of which each wine has one, into a document's lines of [OrderItems]. A mixed
/// case takes its share of each wine's amount and VAT, and the singles keep the rest. The sums are
/// therefore the booked ones.
///
/// Not thread-safe. An instance serves one document.
final class InvoiceLines {

    private final Language language;

    /// The wines that were paid for.
    private final Map<ProductId, Wine> wines = new HashMap<>();

    /// What no mixed case has taken yet of each booked line.
    private final Map<AmountBreakdown.Subject, Booking.Line> rest = new LinkedHashMap<>();

    private final List<Invoice.Line> caseLines = new ArrayList<>();

    private InvoiceLines(List<Booking.Line> lines, List<Booking.Line> paid, Language language) {
        this.language = language;
        lines.forEach(it -> rest.put(it.subject(), it));
        for (var line : paid) {
            if (line.subject() instanceof Wine wine) {
                wines.put(wine.id(), wine);
            }
        }
    }

    /// @param lines the booked lines of the document, with the sign that it prints
    /// @param paid the booked lines of the order's payment
    /// @param others the units of each wine that the order has besides those of the document
    static List<Invoice.Line> of(
            List<Booking.Line> lines,
            List<Booking.Line> paid,
            Map<ProductId, Integer> others,
            PriceTerms terms,
            Language language) {
        var document = new InvoiceLines(lines, paid, language);
        if (!terms.cases().isEmpty()) {
            var all = new HashMap<>(others);
            unitsIn(lines)
                    .forEach((wine, units) -> all.merge(wine, Math.max(0, units), Integer::sum));
            document.takeCases(
                    OrderItems.of(terms, unitsIn(paid)).removed(all, others),
                    terms.withCompleteCasesIn(all),
                    all);
        }
        return document.lines();
    }

    static Map<ProductId, Integer> unitsIn(List<Booking.Line> lines) {
        Map<ProductId, Integer> units = new LinkedHashMap<>();
        for (var line : lines) {
            if (line.subject() instanceof Wine wine) {
                units.merge(wine.id(), line.units(), Integer::sum);
            }
        }
        return units;
    }

    /// A wine's amount is divided by what its units cost in each item, so that a case with the
    /// price 75 is printed with 75 even if one of its wines was also bought singly.
    private void takeCases(List<Item> items, PriceTerms terms, Map<ProductId, Integer> all) {
        var prices =
                new ItemPrices(
                        terms,
                        wines.keySet().stream()
                                .map(it -> priced(it).withQuantity(all.getOrDefault(it, 0)))
                                .toList());
        Map<ProductId, Long> weights = new HashMap<>();
        items.forEach(item ->
                item.units()
                        .keySet()
                        .forEach(wine -> weights.merge(wine, prices.of(item, wine), Long::sum)));
        for (var item : items) {
            if (item.mixedCase() == null) {
                continue;
            }
            var complete = item.completeCases();
            for (var line : item.lines(this::priced)) {
                var part =
                        line.contents() == null
                                ? item.minus(complete).only(line.productId())
                                : complete;
                var shares =
                        part.units().keySet().stream()
                                .filter(wine -> part.unitsOf(wine) > 0)
                                .map(wine ->
                                        take(
                                                wine,
                                                part.unitsOf(wine),
                                                prices.of(part, wine),
                                                weights))
                                .toList();
                caseLines.add(caseLine(line, shares));
            }
        }
    }

    private Booking.Line take(ProductId id, int units, long weight, Map<ProductId, Long> weights) {
        var wine = Objects.requireNonNull(wines.get(id));
        var line = rest.getOrDefault(wine, new Booking.Line(wine, 0, 0, 0));
        long whole = weights.getOrDefault(id, 0L);
        long amount = units == line.units() ? line.amount() : share(line.amount(), weight, whole);
        long vat = units == line.units() ? line.vat() : share(line.vat(), weight, whole);
        weights.put(id, whole - weight);
        if (units == line.units()) {
            rest.remove(wine);
        } else {
            rest.put(
                    wine,
                    new Booking.Line(
                            wine, line.units() - units, line.amount() - amount, line.vat() - vat));
        }
        return new Booking.Line(wine, units, amount, vat);
    }

    private static long share(long amount, long weight, long whole) {
        return whole <= 0
                ? 0
                : BigDecimal.valueOf(amount)
                        .multiply(BigDecimal.valueOf(weight))
                        .divide(BigDecimal.valueOf(whole), 0, RoundingMode.HALF_UP)
                        .longValueExact();
    }

    private Invoice.Line caseLine(PricedLine line, List<Booking.Line> shares) {
        var contents = line.contents();
        var caseName = line.caseName();
        return Invoice.Line.wine(
                        line.title().in(language),
                        Objects.requireNonNullElse(line.packSize(), 1),
                        line.quantity(),
                        line.unitPrice(),
                        shares.stream().mapToLong(Booking.Line::amount).sum(),
                        shares.stream().mapToLong(Booking.Line::vat).sum())
                .with()
                .contents(
                        contents == null
                                ? null
                                : contents.stream()
                                        .map(it ->
                                                new Invoice.CaseWine(
                                                        it.title().in(language), it.quantity()))
                                        .toList())
                .mixedCases(
                        caseName == null
                                ? null
                                : List.of(
                                        new Invoice.InMixedCase(
                                                caseName.in(language), line.quantity())))
                .build();
    }

    private PricedLine priced(ProductId id) {
        var wine = Objects.requireNonNull(wines.get(id));
        return new PricedLine(id, wine.title(), wine.unitPrice(), 0, wine.packSize());
    }

    private List<Invoice.Line> lines() {
        var lines = new ArrayList<>(caseLines);
        rest.values().forEach(it -> lines.add(line(it)));
        return lines;
    }

    private Invoice.Line line(Booking.Line line) {
        return switch (line.subject()) {
            case Wine wine ->
                    Invoice.Line.wine(
                            wine.title().in(language),
                            wine.packSize(),
                            line.units(),
                            wine.unitPrice(),
                            line.amount(),
                            line.vat());
            case AmountBreakdown.NoWine.DELIVERY ->
                    Invoice.Line.delivery(line.amount(), line.vat());
            case AmountBreakdown.NoWine.OTHER -> Invoice.Line.other(line.amount(), line.vat());
        };
    }
}
