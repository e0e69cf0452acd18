package com.winemall.product.imports.text;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The mark before the decimals in a column. The other mark, or an apostrophe, separates thousands.
public enum DecimalMark {
    POINT("(\\d{1,25}|[1-9]\\d{0,2}(?:[,']\\d{3}){1,6})(?:\\.(\\d{1,25}))?"),
    COMMA("(\\d{1,25}|[1-9]\\d{0,2}(?:[.']\\d{3}){1,6})(?:,(\\d{1,25}))?");

    private static final Pattern SEPARATOR = Pattern.compile("\\D");

    private final Pattern number;

    DecimalMark(String number) {
        this.number = Pattern.compile(number);
    }

    /// Returns the number with as many decimals as are written; empty if it does not fit this mark.
    public Optional<BigDecimal> read(String digits) {
        return Optional.of(number.matcher(digits))
                .filter(Matcher::matches)
                .map(it ->
                        new BigDecimal(
                                SEPARATOR.matcher(it.group(1)).replaceAll("")
                                        + "."
                                        + Objects.toString(it.group(2), "")));
    }
}
