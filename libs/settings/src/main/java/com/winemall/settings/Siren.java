package com.winemall.settings;

import com.winemall.contracts.Alphanumerics;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the nine-digit SIREN by which French e-invoices identify a business (AFNOR XP Z12-012,
/// rules BR-FR-10 and BR-FR-12).
public final class Siren {

    /// A SIRET is a SIREN and five more digits.
    private static final Pattern IN_DIGITS = Pattern.compile("(\\d{9})(?:\\d{5})?");

    /// People leave out `FR` at home. Two check characters precede the SIREN.
    private static final Pattern IN_VAT_NUMBER =
            Pattern.compile("(?:FR[A-Z0-9]{2}|\\d{2})(\\d{9})");

    private Siren() {}

    /// Returns the SIREN in a business number such as `RCS Dijon 732 829 320`, or else in a French
    /// VAT number. It is empty for a business outside France.
    ///
    /// @param country the ISO 3166-1 alpha-2 code of the business's country
    public static Optional<String> of(
            String country, @Nullable String businessNumber, @Nullable String vatNumber) {
        if (!country.equals("FR")) {
            return Optional.empty();
        }
        return Optional.ofNullable(businessNumber)
                .flatMap(it -> find(IN_DIGITS, it.replaceAll("\\D", "")))
                .or(() -> Optional.ofNullable(vatNumber).flatMap(Siren::inVatNumber));
    }

    /// Returns whether the shop issues invoices in France without a SIREN.
    public static boolean isMissingIn(ShopSettings shop) {
        var country = shop.region().country();
        return shop.invoices().enabled()
                && country.equals("FR")
                && of(country, shop.merchant().businessNumber(), shop.invoices().vatNumber())
                        .isEmpty();
    }

    private static Optional<String> inVatNumber(String input) {
        return find(IN_VAT_NUMBER, Alphanumerics.of(input).toUpperCase(Locale.ROOT));
    }

    private static Optional<String> find(Pattern pattern, String text) {
        return Optional.of(pattern.matcher(text)).filter(Matcher::matches).map(it -> it.group(1));
    }
}
