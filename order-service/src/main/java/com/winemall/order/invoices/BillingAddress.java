package com.winemall.order.invoices;

import com.winemall.order.invoices.document.Invoice;
import com.winemall.settings.VatNumber;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.text.Normalizer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The billing address on an order's invoices. The VAT number's format is checked, but no number is
/// looked up in a register.
///
/// @param name the person's name
/// @param company the company name
/// @param line1 the first address line
/// @param line2 the second address line
/// @param postalCode the postal code
/// @param town the town or city; absent where it is part of the first line, as in Korea
/// @param country the ISO 3166-1 alpha-2 country code
/// @param vatNumber the company's VAT number; printed on the invoice, with no effect on the VAT
///   charged
/// @param businessNumber the company registration number, such as a SIREN
record BillingAddress(
        @NotBlank @Size(max = 100) String name,
        @Nullable @Size(max = 100) String company,
        @NotBlank @Size(max = 200) String line1,
        @Nullable @Size(max = 200) String line2,
        @Nullable @Size(max = 20) String postalCode,
        @Nullable @Size(max = 100) String town,
        @NotNull @Pattern(regexp = "[A-Z]{2}", message = "must be two capital letters: KR")
                String country,
        @Nullable @Size(max = 30) String vatNumber,
        @Nullable @Size(max = 30) String businessNumber) {

    /// Returns the address as it is stored and printed.
    ///
    /// @throws ProblemException if the country is unknown, the VAT number is malformed, or a
    ///   required text has nothing to print
    BillingAddress normalized() {
        if (!Locale.getISOCountries(Locale.IsoCountryCode.PART1_ALPHA2).contains(country)) {
            throw ProblemException.invalid("country", "must be a country (ISO 3166-1)");
        }
        return new BillingAddress(
                required("name", name),
                oneLine(company),
                required("line1", line1),
                oneLine(line2),
                oneLine(postalCode),
                oneLine(town),
                country,
                normalizedVatNumber(),
                oneLine(businessNumber));
    }

    private @Nullable String normalizedVatNumber() {
        var number =
                vatNumber == null
                        ? null
                        : oneLine(vatNumber.replaceAll("[\\h.]", "").toUpperCase(Locale.ROOT));
        if (number != null && !VatNumber.isWellFormed(number, country)) {
            throw ProblemException.invalid("vatNumber", VatNumber.FORMAT);
        }
        return number;
    }

    Invoice.Buyer buyer() {
        return new Invoice.Buyer(
                name,
                company,
                new Invoice.Address(line1, line2, postalCode, town, country),
                businessNumber,
                vatNumber);
    }

    private static String required(String field, String text) {
        var line = oneLine(text);
        if (line == null) {
            throw ProblemException.invalid(field, "must not be blank");
        }
        return line;
    }

    private static @Nullable String oneLine(@Nullable String text) {
        if (text == null) {
            return null;
        }
        var line = text.replaceAll("[\\p{Cc}\\p{Z}]+", " ").strip();
        return line.isEmpty() ? null : Normalizer.normalize(line, Normalizer.Form.NFC);
    }
}
