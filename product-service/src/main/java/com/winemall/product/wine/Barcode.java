package com.winemall.product.wine;

import com.winemall.settings.wine.Gtin;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the forms in which people, files and scanners give the barcode of a wine. It is meant to
/// be a [Gtin], but an import may have stored one with a wrong check digit, by which its wine is
/// still found.
public final class Barcode {

    public static final String RULE = "must have 8, 12, 13 or 14 digits";
    public static final String WRONG_CHECK_DIGIT =
            "has a wrong check digit, so it is probably mistyped";

    private static final int UPC_DIGITS = 12;
    private static final Pattern GAPS = Pattern.compile("[\\s-]");
    private static final Pattern COMPLETE = Pattern.compile(Gtin.PATTERN);
    private static final Pattern SHORTENED = Pattern.compile("\\d{10,11}");
    private static final Pattern LEADING_ZEROS = Pattern.compile("^0+");

    /// GS1 marks a GTIN with the application identifier 01. These are its forms in a GS1 Digital
    /// Link, in the text under a GS1-128, and in what a scanner sends of such a code: perhaps the
    /// symbology, and then perhaps other elements, which end with a separator unless they are an
    /// SSCC or a date.
    private static final List<Pattern> MARKED =
            Stream.of(
                            "/01/(\\d{8}|\\d{12,14})(?:[/?#]|$)",
                            "\\(01\\)(\\d{14})",
                            "(?:^(?:]\\w\\d)?|\\x1D)(?:00\\d{18}|1[1-7]\\d{6}){0,4}01(\\d{14})")
                    .map(Pattern::compile)
                    .toList();

    private Barcode() {}

    /// Reads a barcode from a cell or a scan. A UPC gets back the leading zeros that a spreadsheet
    /// has dropped, if its check digit confirms them.
    public static Optional<String> read(String text) {
        var code = GAPS.matcher(text).replaceAll("");
        for (var form : MARKED) {
            var marked = form.matcher(code);
            if (marked.find()) {
                return Optional.of(marked.group(1));
            }
        }
        return SHORTENED.matcher(code).matches()
                ? Gtin.of("0".repeat(UPC_DIGITS - code.length()) + code).map(Gtin::digits)
                : Optional.of(code).filter(COMPLETE.asMatchPredicate());
    }

    /// Returns a text that is equal for the forms of one barcode, which differ in leading zeros.
    public static String key(String barcode) {
        return LEADING_ZEROS.matcher(barcode).replaceFirst("");
    }
}
