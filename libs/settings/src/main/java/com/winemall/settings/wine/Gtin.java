package com.winemall.settings.wine;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.validator.routines.checkdigit.CheckDigit;
import org.apache.commons.validator.routines.checkdigit.ModulusTenCheckDigit;

/// A Global Trade Item Number with the right check digit: an EAN of 8 or 13 digits, a UPC of 12, or
/// a code of 14 (GS1 General Specifications, section 7.9).
public record Gtin(String digits) {

    /// Matches the digits of each GTIN, whatever its check digit is.
    public static final String PATTERN = "\\d{8}|\\d{12,14}";

    /// From the right, the digits have alternating weights of 1 and 3. The library's routine for
    /// EANs takes only 13 digits.
    private static final CheckDigit CHECK_DIGIT = new ModulusTenCheckDigit(new int[] {1, 3}, true);

    /// A UPC-E has six digits between a 0 and the check digit of its UPC-A. The last of the six
    /// tells where zeros were suppressed. The values restore them: `$30000` is group 3 and four
    /// zeros.
    private static final Map<String, String> UPC_E =
            Map.of(
                    "(0\\d\\d)(\\d{3})([0-2])(\\d)", "$1$30000$2$4",
                    "(0\\d{3})(\\d\\d)3(\\d)", "$100000$2$3",
                    "(0\\d{4})(\\d)4(\\d)", "$100000$2$3",
                    "(0\\d{5})([5-9]\\d)", "$10000$2");

    /// The prefixes of restricted circulation numbers, which are not globally unique, when written
    /// with 13 digits (GS1 General Specifications, section 1.4).
    private static final Pattern NOT_GLOBAL =
            Pattern.compile(
                    """
                    02 | 04 | 2                                # restricted circulation numbers (RCN-12, RCN-13)
                    | 00000[02]                                # RCN-8
                    | 000[1-7]\\d{3}0000[5-9] | 000[1-5]00000  # in-store UPC-E (LAC, RZSC)
                    | 05 | 952 | 98 | 99                       # coupons, refund receipts and samples
                    """,
                    Pattern.COMMENTS);

    /// @throws IllegalArgumentException if the length or the check digit is wrong
    public Gtin {
        if (!hasCheckDigit(digits)) {
            throw new IllegalArgumentException(digits + " is not a GTIN");
        }
    }

    /// Parses a barcode. Eight digits that are not an EAN-8 may be a UPC-E, which gives its UPC-A.
    ///
    /// @return empty if the length or the check digit is wrong
    public static Optional<Gtin> of(String barcode) {
        var expanded =
                UPC_E.entrySet().stream()
                        .filter(it -> barcode.matches(it.getKey()))
                        .map(it -> barcode.replaceFirst(it.getKey(), it.getValue()));
        return Stream.concat(Stream.of(barcode), expanded)
                .filter(Gtin::hasCheckDigit)
                .findFirst()
                .map(Gtin::new);
    }

    public static boolean isValid(String barcode) {
        return of(barcode).isPresent();
    }

    /// Whether the number may be published. Any store can give an in-store number to any product,
    /// so a search engine would take the wine for that product. This also excludes a UPC-E that is
    /// a valid RCN-8, because the digits do not tell the two apart.
    public boolean isGloballyUnique() {
        var padded = "0".repeat(14 - digits.length()) + digits;
        return !NOT_GLOBAL.matcher(padded.substring(1)).lookingAt();
    }

    private static boolean hasCheckDigit(String digits) {
        return digits.matches(PATTERN) && CHECK_DIGIT.isValid(digits);
    }
}
