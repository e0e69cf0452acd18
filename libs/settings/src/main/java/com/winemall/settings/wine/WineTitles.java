package com.winemall.settings.wine;

import com.winemall.contracts.Language;
import java.text.DecimalFormatSymbols;
import java.util.regex.Pattern;

/// The catalogue and the orders store a wine's title with a size such as "1.5 L" at its end, in all
/// languages alike.
public final class WineTitles {

    private static final Pattern POINT_IN_SIZE = Pattern.compile("(?<=\\d)\\.(?=\\d+ L$)");

    private WineTitles() {}

    /// Writes the size with the decimal separator of the language, such as "1,5 L" in French.
    public static String withLocalSize(String title, Language language) {
        return POINT_IN_SIZE.matcher(title).replaceFirst(_ -> decimalSeparator(language));
    }

    private static String decimalSeparator(Language language) {
        var symbols = DecimalFormatSymbols.getInstance(language.locale());
        return String.valueOf(symbols.getDecimalSeparator());
    }
}
