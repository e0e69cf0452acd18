package com.winemall.order.invoices;

import com.winemall.contracts.Language;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.order.backoffice.statement.AmountBreakdown;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.invoices.document.Invoice;
import com.winemall.order.orders.core.order.OfflinePayment;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.language.Messages;
import com.winemall.settings.sections.Invoicing;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides which documents an order lacks, and what they say. Pure: no clock and no I/O. Each
/// amount is copied from a booking, or is a sum of such amounts.
///
/// @param bookings the bookings to invoice, oldest first; see [#invoicedAmong]
/// @param buyer the addressee of new invoices
/// @param buyerChangedAt when the billing address was given; null if the order has none
/// @param language the language of new invoices
/// @param test whether the order was paid in trial mode
/// @param offlinePayment the recorded money, which has the bank's dates; null if there is none
/// @param priceTerms the terms that have the order's mixed cases
public record InvoicedOrder(
        List<Booking> bookings,
        Invoice.Buyer buyer,
        @Nullable Instant buyerChangedAt,
        Invoice.Delivery delivery,
        Language language,
        boolean test,
        @Nullable OfflinePayment offlinePayment,
        PriceTerms priceTerms) {

    /// Splitting VAT or a discount anew can move this many minor units to an untouched line.
    private static final long ROUNDING_MAX = 2;

    private static final Messages TEXTS = Messages.named("orders");

    /// Returns each payment that was booked while invoices were on, and all bookings that follow
    /// from it, whenever they were booked.
    ///
    /// @param all the bookings of one order, the oldest first
    public static List<Booking> invoicedAmong(List<Booking> all, Invoicing invoicing) {
        List<Booking> invoiced = new ArrayList<>();
        boolean isInvoiced = false;
        for (var booking : all) {
            if (booking.kind() == Booking.Kind.PAYMENT) {
                isInvoiced = invoicing.covers(booking.at());
            }
            if (isInvoiced) {
                invoiced.add(booking);
            }
        }
        return invoiced;
    }

    /// Returns the documents that are to be issued now: one for each booking with an amount that
    /// has none, and then a credit note and a new invoice if the billing address has changed.
    ///
    /// @param issued the order's documents so far, the oldest first
    /// @param numbers the document number supplier, called once per document
    public List<IssuedDocument> documentsDue(
            List<IssuedDocument> issued,
            ShopSettings shop,
            LocalDate today,
            Supplier<String> numbers) {
        var writer = new Writer(this, new ArrayList<>(issued), shop, today, numbers);
        withoutDocument(bookings, issued).forEach(writer::book);
        if (hasNewBuyer(writer.all(), buyerChangedAt)) {
            writer.readdress();
        }
        return List.copyOf(writer.all().subList(issued.size(), writer.all().size()));
    }

    static List<Booking> withoutDocument(List<Booking> bookings, List<IssuedDocument> issued) {
        List<@Nullable String> names = new ArrayList<>();
        issued.forEach(it -> names.add(it.booking()));
        List<Booking> undocumented = new ArrayList<>();
        for (var booking : bookings) {
            if (booking.amount() != 0 && !names.remove(booking.name())) {
                undocumented.add(booking);
            }
        }
        return undocumented;
    }

    /// An order whose invoices are all credited has nothing left to correct.
    static boolean hasNewBuyer(List<IssuedDocument> issued, @Nullable Instant changedAt) {
        return changedAt != null
                && issued.stream().mapToLong(IssuedDocument::signedTotal).sum() > 0
                && mainInvoice(issued)
                        .filter(it -> !changedAt.equals(it.buyerChangedAt()))
                        .isPresent();
    }

    static Optional<IssuedDocument> mainInvoice(List<IssuedDocument> issued) {
        return issued.reversed().stream().filter(IssuedDocument::isMainInvoice).findFirst();
    }

    /// Appends documents to `all`.
    private record Writer(
            InvoicedOrder order,
            List<IssuedDocument> all,
            ShopSettings shop,
            LocalDate today,
            Supplier<String> numbers) {

        void book(Booking booking) {
            var kind = booking.amount() > 0 ? Invoice.Kind.INVOICE : Invoice.Kind.CREDIT_NOTE;
            var reason =
                    switch (booking.kind()) {
                        case PAYMENT -> Invoice.Reason.PAYMENT;
                        case REFUND, REFUND_BY_STAFF -> Invoice.Reason.REFUND;
                        case CHARGEBACK -> Invoice.Reason.CHARGEBACK;
                        case CORRECTION -> Invoice.Reason.CORRECTION;
                        case REVERSAL, REBOOKING -> Invoice.Reason.VAT_CHANGE;
                    };
            add(kind, reason, booking, booking.lines(), kind.sign());
        }

        /// Credits all that is still charged, and charges it again to the new buyer.
        void readdress() {
            Map<AmountBreakdown.Subject, Booking.Line> sums = new LinkedHashMap<>();
            order.bookings().stream()
                    .flatMap(it -> it.lines().stream())
                    .forEach(it -> sums.merge(it.subject(), it, Writer::sum));
            var charged =
                    sums.values().stream()
                            .filter(it -> it.units() != 0 || it.amount() != 0 || it.vat() != 0)
                            .toList();
            var last = order.bookings().getLast();
            add(Invoice.Kind.CREDIT_NOTE, Invoice.Reason.BUYER_CHANGE, last, charged, 1);
            add(Invoice.Kind.INVOICE, Invoice.Reason.BUYER_CHANGE, last, charged, 1);
        }

        /// Adds the lines that only have a rounding difference to the largest line.
        private static List<Booking.Line> withoutRoundingLines(List<Booking.Line> lines) {
            List<Booking.Line> shown = new ArrayList<>(lines);
            int largest =
                    lines.indexOf(
                            Collections.max(
                                    lines, Comparator.comparingLong(it -> Math.abs(it.amount()))));
            var rounding =
                    lines.stream()
                            .filter(it ->
                                    !it.equals(lines.get(largest))
                                            && it.units() == 0
                                            && Math.abs(it.amount()) <= ROUNDING_MAX)
                            .toList();
            shown.set(largest, rounding.stream().reduce(lines.get(largest), Writer::sum));
            shown.removeAll(rounding);
            return shown;
        }

        private static Booking.Line sum(Booking.Line a, Booking.Line b) {
            return new Booking.Line(
                    a.subject(), a.units() + b.units(), a.amount() + b.amount(), a.vat() + b.vat());
        }

        /// A main invoice goes to the present buyer. Any other document follows the main invoice
        /// before it, so that a credit note has the buyer of the invoice that it corrects.
        private void add(
                Invoice.Kind kind,
                Invoice.Reason reason,
                Booking booking,
                List<Booking.Line> lines,
                int sign) {
            var earlier = mainInvoice(all).orElse(null);
            boolean isMain = kind == Invoice.Kind.INVOICE && IssuedDocument.chargesAll(reason);
            boolean replaces = isMain && reason != Invoice.Reason.PAYMENT;
            var predecessor = isMain ? null : earlier;
            var language =
                    predecessor == null ? order.language() : predecessor.content().language();
            var content =
                    new Invoice(
                            kind,
                            reason,
                            numbers.get(),
                            today,
                            earlier != null && (kind == Invoice.Kind.CREDIT_NOTE || replaces)
                                    ? new Invoice.Reference(
                                            earlier.content().number(), earlier.content().date())
                                    : null,
                            language,
                            shop.region().currency(),
                            seller(),
                            predecessor == null ? order.buyer() : predecessor.content().buyer(),
                            order.delivery(),
                            booking.orderId().number(),
                            new Invoice.Payment(booking.method(), dayOfMoney(reason, booking)),
                            printed(reason, booking, lines, sign, language),
                            Invoice.Tax.of(
                                    booking.vatPercent(),
                                    booking.isExport(),
                                    earlier == null
                                                    || (isMain
                                                            && reason
                                                                    != Invoice.Reason.BUYER_CHANGE)
                                            ? booking.taxingCountry(shop.region().country())
                                            : earlier.content().tax().country()),
                            closingText(language),
                            new Invoice.Letterhead(
                                    shop.branding().name(), shop.branding().accent()));
            all.add(
                    new IssuedDocument(
                            reason == Invoice.Reason.BUYER_CHANGE ? null : booking.name(),
                            predecessor == null
                                    ? order.buyerChangedAt()
                                    : predecessor.buyerChangedAt(),
                            content));
        }

        private LocalDate dayOfMoney(Invoice.Reason reason, Booking booking) {
            var moved =
                    switch (reason) {
                        case PAYMENT, REFUND, CHARGEBACK -> booking;
                        case CORRECTION, VAT_CHANGE, BUYER_CHANGE -> paymentBefore(booking);
                    };
            var offline = order.offlinePayment();
            return offline != null
                            && moved.kind() == Booking.Kind.PAYMENT
                            && moved.method() != PaymentMethod.PROVIDER
                    ? offline.paidOn(moved.at(), shop.zone())
                    : LocalDate.ofInstant(moved.at(), shop.zone());
        }

        private Booking paymentBefore(Booking booking) {
            var bookings = order.bookings();
            return bookings.subList(0, bookings.indexOf(booking) + 1).reversed().stream()
                    .filter(it -> it.kind() == Booking.Kind.PAYMENT)
                    .findFirst()
                    .orElseThrow();
        }

        private List<Invoice.Line> printed(
                Invoice.Reason reason,
                Booking booking,
                List<Booking.Line> lines,
                int sign,
                Language language) {
            var signed =
                    withoutRoundingLines(lines).stream()
                            .map(it ->
                                    new Booking.Line(
                                            it.subject(),
                                            sign * it.units(),
                                            sign * it.amount(),
                                            sign * it.vat()))
                            .toList();
            return InvoiceLines.of(
                    signed,
                    paymentBefore(booking).lines(),
                    IssuedDocument.chargesAll(reason) ? Map.of() : unitsBesides(booking),
                    order.priceTerms(),
                    language);
        }

        /// Returns the units that are charged both before and after a booking.
        private Map<ProductId, Integer> unitsBesides(Booking booking) {
            var bookings = order.bookings();
            var units =
                    InvoiceLines.unitsIn(
                            bookings.subList(0, bookings.indexOf(booking)).stream()
                                    .flatMap(it -> it.lines().stream())
                                    .toList());
            InvoiceLines.unitsIn(booking.lines())
                    .forEach(
                            (wine, change) -> units.merge(wine, Math.min(0, change), Integer::sum));
            units.replaceAll((_, count) -> Math.max(0, count));
            return units;
        }

        private Invoice.Seller seller() {
            var merchant = shop.merchant();
            return new Invoice.Seller(
                    Objects.requireNonNullElse(merchant.name(), shop.branding().name()),
                    merchant.representative(),
                    merchant.address(),
                    shop.region().country(),
                    merchant.phone(),
                    merchant.email(),
                    merchant.businessNumber(),
                    shop.invoices().vatNumber());
        }

        private @Nullable String closingText(Language language) {
            var configured = shop.invoices().closingText();
            var text = configured == null ? null : configured.in(language);
            return order.test()
                    ? TEXTS.get(language, "invoice.test") + (text == null ? "" : "\n" + text)
                    : text;
        }
    }
}
