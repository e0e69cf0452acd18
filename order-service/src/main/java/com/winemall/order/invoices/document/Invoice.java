package com.winemall.order.invoices.document;

import com.winemall.contracts.Language;
import com.winemall.contracts.order.PaymentMethod;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Currency;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// All that an invoice or a credit note says. It is copied when the document is issued, and stored
/// as JSON, so a new component has to be `@Nullable`.
///
/// Amounts are in minor units. Amounts and units are as the document prints them: a credit note has
/// those of its booking with the opposite sign. Dates are in the shop's time zone.
///
/// @param corrects the invoice that a credit note corrects, or that a new invoice replaces; null if
///   there is none
/// @param orderNumber the customer-facing order number, such as `7F50 D1A6`
/// @param closingText the merchant's own text, in the language of the document; it may have several
///   lines
public record Invoice(
        Kind kind,
        Reason reason,
        String number,
        LocalDate date,
        @Nullable Reference corrects,
        Language language,
        Currency currency,
        Seller seller,
        Buyer buyer,
        Delivery delivery,
        String orderNumber,
        Payment payment,
        List<Line> lines,
        Tax tax,
        @Nullable String closingText,
        Letterhead letterhead) {

    public Invoice {
        lines = List.copyOf(lines);
        if (lines.isEmpty()) {
            throw new IllegalArgumentException("document " + number + " has no lines");
        }
    }

    /// Returns the total with VAT.
    public long total() {
        return lines.stream().mapToLong(Line::amount).sum();
    }

    public long vat() {
        return lines.stream().mapToLong(Line::vat).sum();
    }

    public long net() {
        return total() - vat();
    }

    public enum Kind {
        INVOICE,
        CREDIT_NOTE;

        /// Turns a booking's amount or units into those of a document of this kind, and back.
        public int sign() {
            return this == INVOICE ? 1 : -1;
        }
    }

    /// Why the document was issued. It decides what the document says about the money.
    public enum Reason {
        PAYMENT,

        /// On an invoice, the customer's bank has sent a refund back.
        REFUND,

        /// On an invoice, a dispute that had been lost was won after all.
        CHARGEBACK,

        /// A payment had been recorded by mistake. No money moves.
        CORRECTION,

        /// The rate or the taxing country of a paid order has changed. No money moves.
        VAT_CHANGE,

        /// The billing address was corrected. No money moves.
        BUYER_CHANGE
    }

    /// Names another document.
    public record Reference(String number, LocalDate date) {}

    /// EN 16931 and the law demand a VAT number or a business number. A document without either is
    /// still rendered, but its XML is not valid.
    ///
    /// @param name the legal name
    /// @param address the address as entered by the merchant
    /// @param country the ISO 3166-1 alpha-2 country code
    /// @param businessNumber the business registration number, such as the SIREN or the 사업자등록번호
    public record Seller(
            String name,
            @Nullable String representative,
            @Nullable String address,
            String country,
            @Nullable String phone,
            @Nullable String email,
            @Nullable String businessNumber,
            @Nullable String vatNumber) {}

    /// @param name the person's name
    /// @param address the billing address; null if the customer has given no address at all
    /// @param businessNumber the company registration number, shown on French and Korean invoices
    public record Buyer(
            String name,
            @Nullable String company,
            @Nullable Address address,
            @Nullable String businessNumber,
            @Nullable String vatNumber) {

        public static Buyer consumer(String name, @Nullable Address address) {
            return new Buyer(name, null, address, null, null);
        }
    }

    /// @param postalCode the postal code; null or empty in countries without postal codes
    /// @param town the town, or null where it is part of the first line, as in Korea
    /// @param country the ISO 3166-1 alpha-2 country code
    public record Address(
            String line1,
            @Nullable String line2,
            @Nullable String postalCode,
            @Nullable String town,
            String country) {}

    /// Each part is null if it is not known when the document is issued.
    ///
    /// @param name the recipient's name, or the store name for a pick-up
    /// @param address the delivery address or store address
    /// @param date the delivery or pick-up date
    public record Delivery(
            boolean pickUp,
            @Nullable String name,
            @Nullable Address address,
            @Nullable LocalDate date) {}

    /// @param method the order's payment method
    /// @param date the transaction date, or the order's payment date if the document moves no money
    public record Payment(PaymentMethod method, LocalDate date) {}

    /// A line may be negative, and may have units without an amount or VAT without an amount.
    ///
    /// @param title the wine's title in the document's language; null for other lines
    /// @param packSize the bottles in one unit; 0 for goods
    /// @param units the number of units; 0 for non-wine lines and amount-only refunds
    /// @param unitPrice the shelf price of one unit, with VAT and before any discount
    /// @param amount the amount in minor units, including VAT and after discounts
    /// @param vat the part of the amount that is VAT
    /// @param mixedCases the mixed cases that have units of this line; null if there are none
    /// @param contents the wines of a line that is a mixed case, whose name is then the title
    @RecordBuilder
    public record Line(
            Subject subject,
            @Nullable String title,
            int packSize,
            int units,
            long unitPrice,
            long amount,
            long vat,
            @Nullable List<InMixedCase> mixedCases,
            @Nullable List<CaseWine> contents)
            implements InvoiceLineBuilder.With {

        public static Line wine(
                String title, int packSize, int units, long unitPrice, long amount, long vat) {
            return new Line(
                    Subject.WINE, title, packSize, units, unitPrice, amount, vat, null, null);
        }

        public static Line delivery(long amount, long vat) {
            return new Line(Subject.DELIVERY, null, 1, 0, 0, amount, vat, null, null);
        }

        public static Line other(long amount, long vat) {
            return new Line(Subject.OTHER, null, 1, 0, 0, amount, vat, null, null);
        }

        public long net() {
            return amount - vat;
        }

        public enum Subject {
            WINE,
            DELIVERY,

            /// Money that no wine explains.
            OTHER
        }
    }

    /// The units of a line that were sold in a mixed case.
    ///
    /// @param name the name of the case in the document's language
    public record InMixedCase(String name, int units) {}

    /// One wine of a mixed case.
    ///
    /// @param title the wine's title in the document's language
    /// @param units its units in all cases of the line
    public record CaseWine(String title, int units) {}

    /// The VAT of all lines.
    ///
    /// @param percent the VAT rate as a percentage of the net price; 0 unless the category is
    ///   `STANDARD`
    /// @param country the two-letter code of the country that levies the VAT
    public record Tax(Category category, BigDecimal percent, String country) {

        /// @param percent the VAT rate, or null if none is configured
        public static Tax of(@Nullable BigDecimal percent, boolean isExport, String country) {
            if (isExport) {
                return new Tax(Category.EXPORT, BigDecimal.ZERO, country);
            }
            if (percent == null) {
                return new Tax(Category.NO_RATE, BigDecimal.ZERO, country);
            }
            return new Tax(
                    percent.signum() == 0 ? Category.ZERO_RATE : Category.STANDARD,
                    percent,
                    country);
        }

        public enum Category {
            /// Any rate above 0.
            STANDARD,
            ZERO_RATE,
            EXPORT,

            /// The merchant has named no rate, so the document shows no VAT.
            NO_RATE
        }
    }

    /// @param shopName what customers call the shop
    /// @param accent the merchant's colour as `#rrggbb`; null for the storefront's default
    public record Letterhead(String shopName, @Nullable String accent) {}
}
