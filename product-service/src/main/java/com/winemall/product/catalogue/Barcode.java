package com.winemall.product.catalogue;

import java.util.Optional;
import java.util.regex.Pattern;

/// The number under the bars on a bottle, which GS1 calls a GTIN: an EAN of 8 or 13 digits, a UPC
/// of 12, or a code of 14.
public final class Barcode {

    static final String PATTERN = "\\d{8}|\\d{12,14}";
    public static final String RULE = "must have 8, 12, 13 or 14 digits";

    private static final int UPC_DIGITS = 12;
    private static final Pattern GAPS = Pattern.compile("[\\s-]");
    private static final Pattern COMPLETE = Pattern.compile(PATTERN);
    private static final Pattern SHORTENED = Pattern.compile("\\d{10,11}");
    private static final Pattern LEADING_ZEROS = Pattern.compile("^0+");

    private Barcode() {}

    /// Reads a barcode from a cell. A UPC gets back the leading zeros that a spreadsheet has
    /// dropped, if its check digit confirms them.
    public static Optional<String> read(String cell) {
        var digits = GAPS.matcher(cell).replaceAll("");
        if (SHORTENED.matcher(digits).matches() && hasCheckDigit(digits)) {
            return Optional.of("0".repeat(UPC_DIGITS - digits.length()) + digits);
        }
        return Optional.of(digits).filter(COMPLETE.asMatchPredicate());
    }

    /// Returns a text that is equal for the forms of one barcode, which differ in leading zeros.
    public static String key(String barcode) {
        return LEADING_ZEROS.matcher(barcode).replaceFirst("");
    }

    /// Applies the rule of GS1: from the right, the digits weigh 1 and 3 in turn, and their sum
    /// ends in 0.
    public static boolean hasCheckDigit(String digits) {
        int sum = 0;
        for (int place = 0; place < digits.length(); place++) {
            sum += (digits.charAt(digits.length() - 1 - place) - '0') * (place % 2 == 0 ? 1 : 3);
        }
        return sum % 10 == 0;
    }
}
