package com.winemall.order.settings.forms;

import com.winemall.starter.web.ProblemException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The checks of single values that several forms share.
final class FormValues {

    /// These texts also appear in the headers of emails.
    static final String ONE_LINE = "[^\\x00-\\x1f]*";

    static final String NOT_ONE_LINE = "must be one line";

    private FormValues() {}

    static String requireCountry(String field, String code) {
        if (!Locale.getISOCountries(Locale.IsoCountryCode.PART1_ALPHA2).contains(code)) {
            throw ProblemException.invalid(field, "must be a country in two capital letters: KR");
        }
        return code;
    }

    static @Nullable String unlessBlank(@Nullable String text) {
        return text == null || text.isBlank() ? null : text.strip();
    }
}
