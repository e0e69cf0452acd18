package com.winemall.order.invoices.document;

import static com.winemall.order.invoices.document.InvoiceTexts.nonBlank;
import static java.util.stream.Collectors.joining;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import com.winemall.order.orders.core.fulfilment.PostalCodes;
import com.winemall.settings.colours.Palette;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Fills the template `invoices/invoice.html`.
final class InvoiceHtml {

    private final Invoice invoice;
    private final InvoiceTexts texts;

    InvoiceHtml(InvoiceTexts texts) {
        this.invoice = texts.invoice();
        this.texts = texts;
    }

    /// Every value is escaped and made printable here, so the template must never use `{{{…}}}`.
    String fill(String template, PrintableText printable) {
        var compiled =
                Mustache.compiler()
                        .withEscaper(it -> Escapers.HTML.escape(printable.of(it)))
                        .compile(template);
        var values = values();
        var html = compiled.execute(values);
        if (printable.missingLetters().isEmpty()) {
            return html;
        }
        var codes =
                printable.missingLetters().stream()
                        .map(it -> "U+%04X".formatted(it.codePointAt(0)))
                        .collect(joining(", "));
        values.put("missingLetters", texts.get("missingLetters", PrintableText.BOX, codes));
        return compiled.execute(values);
    }

    private Map<String, Object> values() {
        Map<String, Object> values = new HashMap<>();
        values.put("language", invoice.language().code());
        values.put("colours", Palette.of(invoice.letterhead().accent()).light());
        values.put("shopName", invoice.letterhead().shopName());
        values.put("title", texts.title());
        values.put("number", invoice.number());
        values.put("facts", facts());
        values.put("reference", texts.reference().stream().toList());
        values.put("parties", parties());
        values.put("headings", headings());
        values.put("description", texts.get("column.description"));
        values.put("rows", invoice.lines().stream().map(this::row).toList());
        values.put("subtotals", subtotals());
        values.put("total", new Fact(texts.get(totalKey()), texts.money(invoice.total())));
        values.put("settlement", texts.settlement());
        values.put("advancePayment", texts.advancePayment().stream().toList());
        values.put("exemption", texts.exemption().stream().toList());
        values.put("closingText", linesOf(invoice.closingText()).toList());
        values.put("mentions", texts.mentions());
        return values;
    }

    private List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact(texts.get("fact.number"), invoice.number()));
        facts.add(new Fact(texts.get("fact.date"), texts.date(invoice.date())));
        facts.add(new Fact(texts.get("fact.order"), invoice.orderNumber()));
        var delivery = invoice.delivery();
        if (delivery.date() != null) {
            var label = texts.get(delivery.pickUp() ? "fact.collected" : "fact.delivered");
            facts.add(new Fact(label, texts.date(delivery.date())));
        }
        return facts;
    }

    private List<Party> parties() {
        var seller = invoice.seller();
        var buyer = invoice.buyer();
        var delivery = invoice.delivery();
        return Stream.of(
                        party(
                                "party.seller",
                                linesOf(seller.name()),
                                nonBlank(seller.representative())
                                        .map(it -> texts.get("party.representative", it))
                                        .stream(),
                                linesOf(seller.address()),
                                country(seller.country()),
                                linesOf(seller.phone()),
                                linesOf(seller.email()),
                                businessNumber(seller.businessNumber(), texts.sellerSiren()),
                                number("party.vatNumber", seller.vatNumber())),
                        party(
                                "party.buyer",
                                nonBlank(buyer.company()).stream(),
                                nonBlank(buyer.name()).stream(),
                                linesOf(buyer.address()),
                                businessNumber(buyer.businessNumber(), texts.buyerSiren()),
                                number("party.vatNumber", buyer.vatNumber())),
                        party(
                                delivery.pickUp() ? "party.pickUp" : "party.delivery",
                                nonBlank(delivery.name()).stream(),
                                linesOf(delivery.address())))
                .flatMap(Optional::stream)
                .toList();
    }

    @SafeVarargs
    private Optional<Party> party(String key, Stream<String>... parts) {
        List<String> lines = new ArrayList<>();
        for (var part : parts) {
            part.forEach(lines::add);
        }
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(new Party(texts.get(key), lines.removeFirst(), lines));
    }

    private Stream<String> businessNumber(@Nullable String entered, Optional<String> siren) {
        return number("party.businessNumber", nonBlank(entered).or(() -> siren).orElse(null));
    }

    /// A line does not break within the number.
    private Stream<String> number(String key, @Nullable String value) {
        return nonBlank(value).map(it -> texts.get(key, it.replace(' ', '\u00a0'))).stream();
    }

    private Stream<String> linesOf(Invoice.@Nullable Address address) {
        if (address == null) {
            return Stream.empty();
        }
        var code = nonBlank(address.postalCode()).orElse("");
        var town = nonBlank(address.town()).orElse("");
        var place =
                PostalCodes.followTheTownIn(address.country())
                        ? town + " " + code
                        : code + " " + town;
        return Stream.concat(
                Stream.of(address.line1(), address.line2(), place)
                        .flatMap(it -> nonBlank(it).stream()),
                country(address.country()));
    }

    /// Only the merchant's texts may have several lines. A customer could otherwise fill pages.
    private static Stream<String> linesOf(@Nullable String text) {
        return nonBlank(text).stream().flatMap(String::lines).filter(it -> !it.isBlank());
    }

    /// Countries are named only if the sale crosses a border.
    private Stream<String> country(String code) {
        return texts.isSellerIn(texts.buyerCountry()) && texts.isSellerIn(texts.deliveryCountry())
                ? Stream.empty()
                : Stream.of(texts.country(code));
    }

    private boolean showsVat() {
        return texts.exemption().isEmpty();
    }

    private List<String> headings() {
        var keys =
                showsVat()
                        ? Stream.of("quantity", "netUnitPrice", "net", "vat", "gross")
                        : Stream.of("quantity", "unitPrice", "amount");
        return keys.map(it -> texts.get("column." + it)).toList();
    }

    private Row row(Invoice.Line line) {
        List<String> figures = new ArrayList<>();
        figures.add(line.units() == 0 ? "" : Integer.toString(line.units()));
        figures.add(line.units() == 0 ? "" : texts.money(netUnitPrice(line)));
        figures.add(texts.money(line.net()));
        if (showsVat()) {
            figures.add(texts.money(line.vat()));
            figures.add(texts.money(line.amount()));
        }
        return new Row(texts.nameOf(line), texts.detailsOf(line), figures);
    }

    /// The law demands this price. It is rounded, and no other figure follows from it.
    private static long netUnitPrice(Invoice.Line line) {
        return BigDecimal.valueOf(line.net())
                .divide(BigDecimal.valueOf(line.units()), 0, RoundingMode.HALF_UP)
                .longValueExact();
    }

    private List<Fact> subtotals() {
        return showsVat()
                ? List.of(
                        new Fact(texts.get("total.net"), texts.money(invoice.net())),
                        new Fact(texts.vatLabel(), texts.money(invoice.vat())))
                : List.of();
    }

    private String totalKey() {
        return (showsVat() ? "total.gross." : "total.") + invoice.kind();
    }

    record Fact(String label, String value) {}

    record Party(String heading, String name, List<String> lines) {}

    record Row(String name, List<String> details, List<String> figures) {}
}
