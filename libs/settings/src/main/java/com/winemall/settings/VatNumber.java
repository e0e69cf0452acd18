package com.winemall.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Checks the format of a VAT number, but not whether it was issued. The storefront's
/// `vatNumber.ts` reads the same formats, so that it can object before an order is placed.
public final class VatNumber {

    /// The advice for a number that is not well-formed.
    public static final String FORMAT =
            "must have the format of a VAT number, such as FR40303265045";

    /// What follows each European prefix. Greece's prefix is EL.
    private static final Map<String, String> FORMATS = readFormats();

    private static final String ANY_OTHER = ".{5,}";
    private static final Pattern PREFIX = Pattern.compile("^[A-Z]{2}");

    private VatNumber() {}

    /// @param country the ISO 3166-1 alpha-2 code of the business's country, which applies if the
    ///   number has no prefix
    public static boolean isWellFormed(String input, String country) {
        var number = input.replaceAll("[\\h.-]", "").toUpperCase(Locale.ROOT);
        boolean hasPrefix = PREFIX.matcher(number).find();
        var prefix = hasPrefix ? number.substring(0, 2) : country;
        var format = FORMATS.getOrDefault(prefix.equals("GR") ? "EL" : prefix, ANY_OTHER);
        return number.substring(hasPrefix ? 2 : 0).matches(format);
    }

    private static Map<String, String> readFormats() {
        var file = new ClassPathResource("/vat-number-formats.json", VatNumber.class);
        try {
            return JsonMapper.shared()
                    .readValue(file.getContentAsByteArray(), new TypeReference<>() {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
