package com.winemall.order.invoices.document;

import com.winemall.settings.Siren;
import com.winemall.settings.delivery.VatArea;
import com.winemall.settings.language.Messages;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.settings.wine.WineTitles;
import java.text.NumberFormat;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The wording of a document in its language. The pages and the XML both take it from here, so they
/// say the same. The seller's country decides which mentions the law demands.
record InvoiceTexts(Invoice invoice) {

    static final String FRANCE = "FR";
    private static final String KOREA = "KR";

    private static final Messages MESSAGES = Messages.named("invoice-document");

    String get(String key, Object... arguments) {
        return MESSAGES.get(invoice.language(), key, arguments);
    }

    /// French groups digits with a narrow space, which this font makes too narrow to see.
    String money(long amount) {
        return new ShopCurrency(invoice.currency())
                .format(amount, invoice.language().locale())
                .replace('\u202f', '\u00a0');
    }

    String date(LocalDate date) {
        return MESSAGES.datePattern(invoice.language(), "datePattern").format(date);
    }

    String country(String code) {
        return Locale.of("", code).getDisplayCountry(invoice.language().locale());
    }

    String title() {
        return get("title." + invoice.kind());
    }

    /// Names the rate, and its country if that is not the seller's.
    String vatLabel() {
        var tax = invoice.tax();
        var percent = NumberFormat.getInstance(invoice.language().locale()).format(tax.percent());
        return tax.country().equals(invoice.seller().country())
                ? get("total.vat", percent)
                : get("total.foreignVat", percent, country(tax.country()));
    }

    String nameOf(Invoice.Line line) {
        return line.title() == null
                ? get("line." + line.subject())
                : WineTitles.withLocalSize(line.title(), invoice.language());
    }

    /// Says what a unit is, and how the amount follows from the shelf price.
    List<String> detailsOf(Invoice.Line line) {
        if (line.subject() != Invoice.Line.Subject.WINE) {
            return List.of();
        }
        if (line.units() == 0) {
            return List.of(get(line.amount() == 0 ? "line.rounding" : "line.withoutUnits"));
        }
        List<String> details = new ArrayList<>();
        if (line.packSize() > 1) {
            details.add(get("line.case", line.packSize()));
        }
        if (line.contents() != null) {
            var wines =
                    line.contents().stream()
                            .map(it ->
                                    it.units()
                                            + " × "
                                            + WineTitles.withLocalSize(
                                                    it.title(), invoice.language()))
                            .toList();
            details.add(get("line.contents", String.join("; ", wines)));
        }
        for (var mixed :
                Objects.requireNonNullElse(line.mixedCases(), List.<Invoice.InMixedCase>of())) {
            details.add(
                    mixed.units() == line.units()
                            ? get("line.mixedCase", mixed.name())
                            : get("line.partlyMixedCase", mixed.name(), mixed.units()));
        }
        long reduction =
                Integer.signum(line.units())
                        * (Math.multiplyExact(line.unitPrice(), line.units()) - line.amount());
        if (reduction > 0) {
            details.add(get("line.reduction", money(line.unitPrice()), money(reduction)));
        }
        return List.copyOf(details);
    }

    /// Names the invoice that this document corrects or replaces.
    Optional<String> reference() {
        return Optional.ofNullable(invoice.corrects())
                .map(it -> get("corrects." + invoice.kind(), it.number(), date(it.date())));
    }

    /// Says why the document exists, and that nothing is left to pay.
    String settlement() {
        var day = date(invoice.payment().date());
        var paid = get("paid." + invoice.payment().method(), day);
        if (invoice.kind() == Invoice.Kind.INVOICE) {
            return switch (invoice.reason()) {
                case PAYMENT, CORRECTION -> paid;
                case REFUND -> get("refundReturned", day);
                case CHARGEBACK -> get("chargebackReversed", day);
                case VAT_CHANGE -> get("vatChanged") + " " + paid;
                case BUYER_CHANGE -> get("buyerChanged") + " " + paid;
            };
        }
        return switch (invoice.reason()) {
            case PAYMENT, REFUND -> get("refunded", day);
            case CHARGEBACK -> get("chargedBack", day);
            case CORRECTION -> get("recordedByMistake");
            case VAT_CHANGE -> get("vatChanged") + " " + get("setOff");
            case BUYER_CHANGE -> get("buyerChanged") + " " + get("setOff");
        };
    }

    /// An invoice names the date of the delivery, or else that of the payment on account (Directive
    /// 2006/112/EC, article 226(7)). The [#settlement] has that date, and this says what it is.
    Optional<String> advancePayment() {
        return invoice.kind() == Invoice.Kind.INVOICE && invoice.delivery().date() == null
                ? Optional.of(get("advancePayment"))
                : Optional.empty();
    }

    /// Says why no VAT is charged. Only the merchant knows the legal ground for having no rate, and
    /// names it in the closing text.
    Optional<String> exemption() {
        return switch (invoice.tax().category()) {
            case STANDARD, ZERO_RATE -> Optional.empty();
            case NO_RATE -> Optional.of(get("exemption.noRate"));
            case EXPORT -> Optional.of(get(exportKey()));
        };
    }

    private String exportKey() {
        if (isSellerIn(KOREA)) {
            return "exemption.export.korea";
        }
        return isSellerInEuropeanUnion() ? "exemption.export.eu" : "exemption.export";
    }

    boolean isSellerInEuropeanUnion() {
        return VatArea.EUROPEAN_UNION.contains(invoice.seller().country(), "");
    }

    boolean isSellerIn(String country) {
        return invoice.seller().country().equals(country);
    }

    /// France demands the terms of payment between businesses even if all is paid (Code de
    /// commerce, article L441-9). In Korea, only the tax office's system issues tax invoices.
    List<Mention> mentions() {
        List<Mention> mentions = new ArrayList<>();
        if (isSellerIn(FRANCE)) {
            mentions.add(mention(Mention.Subject.REGULATORY, "france.goods"));
            if (isBuyerABusiness()) {
                mentions.add(mention(Mention.Subject.EARLY_PAYMENT, "france.earlyPayment"));
                mentions.add(mention(Mention.Subject.LATE_PAYMENT, "france.latePayment"));
                mentions.add(mention(Mention.Subject.RECOVERY_COSTS, "france.recoveryCosts"));
            }
        }
        if (isSellerIn(KOREA)) {
            mentions.add(mention(Mention.Subject.REGULATORY, "korea.noTaxInvoice"));
        }
        return mentions;
    }

    private Mention mention(Mention.Subject subject, String key) {
        return new Mention(subject, get(key));
    }

    private boolean isBuyerABusiness() {
        var buyer = invoice.buyer();
        return nonBlank(buyer.company()).or(() -> nonBlank(buyer.vatNumber())).isPresent()
                || nonBlank(buyer.businessNumber()).isPresent();
    }

    Optional<String> sellerSiren() {
        var seller = invoice.seller();
        return Siren.of(seller.country(), seller.businessNumber(), seller.vatNumber());
    }

    Optional<String> buyerSiren() {
        var buyer = invoice.buyer();
        return Siren.of(buyerCountry(), buyer.businessNumber(), buyer.vatNumber());
    }

    /// A buyer without an address is taken to live where the wine goes.
    String buyerCountry() {
        var address = invoice.buyer().address();
        return address == null ? deliveryCountry() : address.country();
    }

    String deliveryCountry() {
        var address = invoice.delivery().address();
        return address == null ? invoice.tax().country() : address.country();
    }

    /// Returns empty for a particular that is absent or blank.
    static Optional<String> nonBlank(@Nullable String text) {
        return Optional.of(Objects.requireNonNullElse(text, "").strip())
                .filter(it -> !it.isEmpty());
    }

    /// A sentence that the law demands.
    record Mention(Subject subject, String text) {

        enum Subject {
            REGULATORY,
            EARLY_PAYMENT,
            LATE_PAYMENT,
            RECOVERY_COSTS
        }
    }
}
