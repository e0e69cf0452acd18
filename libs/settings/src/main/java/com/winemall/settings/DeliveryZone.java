package com.winemall.settings;

import com.winemall.contracts.DeliveryPrice;
import com.winemall.contracts.DeliveryRate;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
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

    /// Returns the postal code with nothing but capitals and digits.
    public static String plain(String postalCode) {
        var capitals =
                Normalizer.normalize(postalCode, Normalizer.Form.NFKC).toUpperCase(Locale.ROOT);
        return SEPARATORS.matcher(capitals).replaceAll("");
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
        return postalCodes.stream().anyMatch(it -> matches(it, code));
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
