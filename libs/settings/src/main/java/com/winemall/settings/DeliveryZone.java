package com.winemall.settings;

import com.winemall.contracts.DeliveryPrice;
import com.winemall.contracts.DeliveryRate;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Places to which delivery costs the same.
///
/// @param name unique in the shop; absent only in the single zone of a flat tariff
/// @param countries in two letters each; empty for all countries
/// @param postalCodes beginnings such as `63`, or ranges of equally long beginnings such as
///   `63000..63644`, in capitals and digits; empty for the whole of the countries
/// @param freeFrom the price of the wines, in minor units and before a coupon, from which delivery
///   is free
public record DeliveryZone(
        @Nullable String name,
        List<String> countries,
        List<String> postalCodes,
        List<DeliveryPrice> prices,
        @Nullable Long freeFrom) {

    public static final String RANGE = "..";

    private static final Pattern SEPARATORS = Pattern.compile("[^A-Z0-9]");
    private static final Pattern DIGIT = Pattern.compile("\\p{Nd}");
    private static final Pattern LETTERS = Pattern.compile("[A-Z]");

    /// Returns the postal code with nothing but capitals and digits.
    public static String plain(String postalCode) {
        var capitals =
                Normalizer.normalize(postalCode, Normalizer.Form.NFKC).toUpperCase(Locale.ROOT);
        var latin =
                DIGIT.matcher(capitals)
                        .replaceAll(it ->
                                String.valueOf(Character.digit(it.group().codePointAt(0), 10)));
        return SEPARATORS.matcher(latin).replaceAll("");
    }

    DeliveryRate rate() {
        return new DeliveryRate(name, prices, freeFrom);
    }

    boolean contains(String country, String postalCode) {
        if (!countries.isEmpty() && !countries.contains(country)) {
            return false;
        }
        if (postalCodes.isEmpty()) {
            return true;
        }
        var code = plain(postalCode);
        // People put their country or other letters before a code, as in KR-63000 or D-25980.
        return Stream.of(
                        code,
                        code.startsWith(country) ? code.substring(country.length()) : code,
                        LETTERS.matcher(code).replaceAll(""))
                .distinct()
                .anyMatch(reading -> postalCodes.stream().anyMatch(it -> matches(it, reading)));
    }

    private static boolean matches(String entry, String code) {
        int length = entry.indexOf(RANGE);
        if (length < 0) {
            return code.startsWith(entry);
        }
        if (code.length() < length) {
            return false;
        }
        var beginning = code.substring(0, length);
        return beginning.compareTo(entry.substring(0, length)) >= 0
                && beginning.compareTo(entry.substring(length + RANGE.length())) <= 0;
    }
}
