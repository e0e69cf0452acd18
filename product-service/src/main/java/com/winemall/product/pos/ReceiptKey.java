package com.winemall.product.pos;

import java.util.regex.Pattern;

/// A receipt's number even after a spreadsheet has saved its file again, which drops leading zeros,
/// or writes `1001` as `1001.0`.
final class ReceiptKey {

    private static final Pattern WHOLE_NUMBER = Pattern.compile("^0*(\\d+)(?:[.,]00?)?$");
    private static final Pattern SCIENTIFIC = Pattern.compile("\\d(?:[.,]\\d+)?[eE]\\+\\d+");

    private ReceiptKey() {}

    static String of(String receipt) {
        return WHOLE_NUMBER.matcher(receipt).replaceFirst("$1");
    }

    /// Whether digits are lost, as in `2.02603E+11`, so that the receipt cannot be identified.
    static boolean isRounded(String receipt) {
        return SCIENTIFIC.matcher(receipt).matches();
    }
}
