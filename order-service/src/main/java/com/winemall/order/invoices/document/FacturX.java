package com.winemall.order.invoices.document;

import static com.winemall.order.invoices.document.InvoiceTexts.FRANCE;
import static com.winemall.order.invoices.document.InvoiceTexts.nonBlank;
import static org.mustangproject.ZUGFeRD.model.TaxCategoryCodeTypeConstants.FREEEXPORT;
import static org.mustangproject.ZUGFeRD.model.TaxCategoryCodeTypeConstants.STANDARDRATE;
import static org.mustangproject.ZUGFeRD.model.TaxCategoryCodeTypeConstants.TAXEXEMPT;
import static org.mustangproject.ZUGFeRD.model.TaxCategoryCodeTypeConstants.ZEROTAXPRODUCTS;

import com.winemall.contracts.Alphanumerics;
import com.winemall.contracts.order.PaymentMethod;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mustangproject.Contact;
import org.mustangproject.IncludedNote;
import org.mustangproject.Item;
import org.mustangproject.LegalOrganisation;
import org.mustangproject.Product;
import org.mustangproject.ReferencedDocument;
import org.mustangproject.SchemedID;
import org.mustangproject.SubjectCode;
import org.mustangproject.TradeParty;
import org.mustangproject.ZUGFeRD.IZUGFeRDTradeSettlement;
import org.mustangproject.ZUGFeRD.TransactionCalculator;
import org.mustangproject.ZUGFeRD.ZUGFeRDExporterFromA3;

/// Attaches a document's data to its pages as Factur-X, in the profile EN 16931, with Mustang.
final class FacturX {

    // Units of UN/ECE Recommendations 20 and 21.
    private static final String BOTTLE = "XBO";
    private static final String CASE = "XCS";
    private static final String ONE = "C62";

    // Payment means of UNTDID 4461.
    private static final String ONLINE_PAYMENT = "68";
    private static final String UNSPECIFIED_MEANS = "1";

    // Schemes of identifiers: France's register of businesses, and its directory of recipients.
    private static final String SIREN = "0002";
    private static final String FRENCH_DIRECTORY = "0225";

    /// Greece and Northern Ireland begin their VAT numbers with these in place of a country's code.
    private static final Set<String> OTHER_VAT_PREFIXES = Set.of("EL", "XI");

    private final Invoice invoice;
    private final InvoiceTexts texts;

    private FacturX(InvoiceTexts texts) {
        this.invoice = texts.invoice();
        this.texts = texts;
    }

    static byte[] attachTo(byte[] pages, InvoiceTexts texts) throws IOException {
        try (var exporter = new ZUGFeRDExporterFromA3()) {
            exporter.load(pages)
                    .setProducer("WineMall")
                    .setCreator("WineMall")
                    .setCreatorTool("WineMall")
                    .setProfile("EN16931")
                    .setEnablePDFAttachmentCompression(true);
            exporter.setTransaction(new FacturX(texts).transaction());
            var pdf = new ByteArrayOutputStream();
            exporter.export(pdf);
            return pdf.toByteArray();
        }
    }

    private org.mustangproject.Invoice transaction() {
        var xml =
                new InvoiceWithPaymentMeans(paymentMeans())
                        .setNumber(invoice.number())
                        .setIssueDate(dateOf(invoice.date()))
                        .setCurrency(invoice.currency().getCurrencyCode())
                        .setSender(seller())
                        .setRecipient(buyer())
                        .setDeliveryAddress(recipient())
                        .setSellerOrderReferencedDocument(
                                new ReferencedDocument(invoice.orderNumber()))
                        .setPaymentTermDescription(texts.settlement());
        if (invoice.kind() == Invoice.Kind.CREDIT_NOTE) {
            xml.setCreditNote();
        }
        var corrects = invoice.corrects();
        if (corrects != null) {
            xml.addInvoiceReferencedDocument(
                    new ReferencedDocument(corrects.number(), dateOf(corrects.date())));
        }
        if (invoice.delivery().date() != null) {
            xml.setDeliveryDate(dateOf(invoice.delivery().date()));
        }
        invoice.lines().forEach(line -> xml.addItem(item(line)));
        xml.addNotes(texts.mentions().stream().map(FacturX::note).toList());
        texts.advancePayment().ifPresent(xml::addGeneralNote);
        nonBlank(invoice.closingText()).ifPresent(xml::addGeneralNote);
        settle(xml);
        return xml;
    }

    /// A UBL credit note has its due date inside its payment means, so without one it loses the
    /// date that a paid document needs (BR-FR-CO-09). The code for a transfer would need the
    /// payee's account (BR-61), and staff may pay a refund in any way.
    private String paymentMeans() {
        boolean isPaidOnline =
                invoice.kind() == Invoice.Kind.INVOICE
                        && invoice.payment().method() == PaymentMethod.PROVIDER;
        return isPaidOnline ? ONLINE_PAYMENT : UNSPECIFIED_MEANS;
    }

    /// The shop takes VAT out of its prices, whereas EN 16931 computes it from the net amount, with
    /// two decimals even for won (BR-CO-17). The two can differ by about one minor unit, and
    /// readers such as Mustang reject any other VAT than the computed one. So the net amounts are
    /// the booked ones, and the rounding amount brings the total to what was paid.
    private void settle(org.mustangproject.Invoice xml) {
        var paid = amountOf(invoice.total());
        var rounding = paid.subtract(new TransactionCalculator(xml).getGrandTotal());
        xml.setTotalPrepaidAmount(paid);
        boolean isExact = rounding.signum() == 0;
        if (!isExact) {
            xml.setRoundingAmount(rounding)
                    .addTaxNote(texts.get("rounding", texts.money(invoice.vat())));
        }
        if (texts.isSellerIn(FRANCE)) {
            // B1 is an invoice for goods. B2 is one that is already paid, and may have no rounding.
            xml.setBusinessProcessId(isExact ? "B2" : "B1");
            if (isExact) {
                xml.setDueDate(dateOf(invoice.payment().date()));
            }
        }
    }

    /// The price is the line's net amount for all its units, so nothing is rounded. A price must
    /// not be negative (BR-27), so the quantity has the sign. If the units have another sign than
    /// the amount, or there are none, the line counts as one sum.
    private Item item(Invoice.Line line) {
        boolean hasUnits = line.units() != 0 && Long.signum(line.net()) * line.units() >= 0;
        int quantity = hasUnits ? line.units() : line.net() < 0 ? -1 : 1;
        var unit = !hasUnits || line.packSize() == 0 ? ONE : line.packSize() > 1 ? CASE : BOTTLE;
        var product =
                new Product(
                        texts.nameOf(line),
                        String.join(" ", texts.detailsOf(line)),
                        unit,
                        invoice.tax().percent().setScale(2, RoundingMode.HALF_UP));
        product.setTaxCategoryCode(category());
        texts.exemption().ifPresent(product::setTaxExemptionReason);
        if (category().equals(FREEEXPORT) && texts.isSellerInEuropeanUnion()) {
            product.setTaxExemptionReasonCode("VATEX-EU-G");
        }
        return new Item(product, amountOf(line.net()).abs(), BigDecimal.valueOf(quantity))
                .setBasisQuantity(BigDecimal.valueOf(quantity).abs());
    }

    /// An export needs the seller's VAT number (BR-G-02), and counts as exempt without one.
    private String category() {
        return switch (invoice.tax().category()) {
            case STANDARD -> STANDARDRATE;
            case ZERO_RATE -> ZEROTAXPRODUCTS;
            case EXPORT ->
                    nonBlank(invoice.seller().vatNumber()).isPresent() ? FREEEXPORT : TAXEXEMPT;
            case NO_RATE -> TAXEXEMPT;
        };
    }

    private TradeParty seller() {
        var seller = invoice.seller();
        var party = new TradeParty().setName(seller.name()).setCountry(seller.country());
        nonBlank(seller.address()).ifPresent(it -> party.setStreet(it.replaceAll("\\R+", ", ")));
        nonBlank(seller.email()).ifPresent(party::setEmail);
        party.setContact(
                new Contact(
                        nonBlank(seller.representative()).orElse(null),
                        nonBlank(seller.phone()).orElse(null),
                        nonBlank(seller.email()).orElse(null)));
        party.setLegalOrganisation(
                registration(texts.sellerSiren(), seller.businessNumber())
                        .orElseGet(LegalOrganisation::new)
                        .setTradingBusinessName(invoice.letterhead().shopName()));
        nonBlank(seller.vatNumber())
                .ifPresent(it -> party.setVATID(withPrefix(it, seller.country())));
        if (party.getVATID() == null) {
            nonBlank(seller.businessNumber()).ifPresent(party::setTaxID);
        }
        return party;
    }

    private TradeParty buyer() {
        var buyer = invoice.buyer();
        var party = at(buyer.address(), texts.buyerCountry());
        party.setName(nonBlank(buyer.company()).orElse(buyer.name()));
        if (nonBlank(buyer.company()).isPresent()) {
            nonBlank(buyer.name()).ifPresent(it -> party.setContact(new Contact().setName(it)));
        }
        registration(texts.buyerSiren(), buyer.businessNumber())
                .ifPresent(party::setLegalOrganisation);
        nonBlank(buyer.vatNumber())
                .ifPresent(it -> party.setVATID(withPrefix(it, party.getCountry())));
        texts.buyerSiren()
                .ifPresent(it ->
                        party.addUriUniversalCommunicationID(new SchemedID(FRENCH_DIRECTORY, it)));
        return party;
    }

    private TradeParty recipient() {
        var party = at(invoice.delivery().address(), texts.deliveryCountry());
        nonBlank(invoice.delivery().name()).ifPresent(party::setName);
        return party;
    }

    private static TradeParty at(Invoice.@Nullable Address address, String country) {
        var party = new TradeParty().setCountry(country);
        if (address != null) {
            nonBlank(address.line1()).ifPresent(party::setStreet);
            nonBlank(address.line2()).ifPresent(party::setAdditionalAddress);
            nonBlank(address.postalCode()).ifPresent(party::setZIP);
            nonBlank(address.town()).ifPresent(party::setLocation);
        }
        return party;
    }

    private static Optional<LegalOrganisation> registration(
            Optional<String> siren, @Nullable String businessNumber) {
        return siren.map(it -> new LegalOrganisation(it, SIREN))
                .or(() -> nonBlank(businessNumber).map(LegalOrganisation::new));
    }

    /// A VAT number has to begin with its country (BR-CO-09), which people leave out at home.
    private static String withPrefix(String vatNumber, String country) {
        var plain = Alphanumerics.of(vatNumber).toUpperCase(Locale.ROOT);
        var prefix = plain.substring(0, Math.min(2, plain.length()));
        if (OTHER_VAT_PREFIXES.contains(prefix)
                || List.of(Locale.getISOCountries()).contains(prefix)) {
            return plain;
        }
        return (country.equals("GR") ? "EL" : country) + plain;
    }

    private static IncludedNote note(InvoiceTexts.Mention mention) {
        return new IncludedNote(
                mention.text(),
                switch (mention.subject()) {
                    case REGULATORY -> SubjectCode.REG;
                    case EARLY_PAYMENT -> SubjectCode.AAB;
                    case LATE_PAYMENT -> SubjectCode.PMD;
                    case RECOVERY_COSTS -> SubjectCode.PMT;
                });
    }

    /// EN 16931 has two decimals for every currency.
    private BigDecimal amountOf(long minorUnits) {
        return BigDecimal.valueOf(minorUnits, invoice.currency().getDefaultFractionDigits())
                .setScale(2, RoundingMode.HALF_UP);
    }

    /// Mustang takes the day from an instant, in the JVM's time zone.
    private static Date dateOf(LocalDate day) {
        return new GregorianCalendar(day.getYear(), day.getMonthValue() - 1, day.getDayOfMonth())
                .getTime();
    }

    /// Mustang's own classes write a payment means only for a bank account.
    private static final class InvoiceWithPaymentMeans extends org.mustangproject.Invoice {

        private final String code;

        InvoiceWithPaymentMeans(String code) {
            this.code = code;
        }

        @Override
        public IZUGFeRDTradeSettlement[] getTradeSettlement() {
            return new IZUGFeRDTradeSettlement[] {
                _ ->
                        "<ram:SpecifiedTradeSettlementPaymentMeans><ram:TypeCode>%s</ram:TypeCode></ram:SpecifiedTradeSettlementPaymentMeans>"
                                .formatted(code)
            };
        }
    }
}
