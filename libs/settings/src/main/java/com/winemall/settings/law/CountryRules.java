package com.winemall.settings.law;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;

/// A country's legal requirements and suggested settings.
///
/// @param country the ISO 3166-1 alpha-2 country code
/// @param currency the ISO 4217 currency code
/// @param zone the time zone ID
/// @param vatPercent the VAT rate, in percent; absent unless one rate is known to apply to all
///   wines
/// @param withdrawalDaysMin the statutory minimum return period, in days; 0 if there is none
/// @param minimumAge the minimum age for buying wine, in years
/// @param pricePerLitre whether prices must also be shown per litre
/// @param invoices whether the console suggests enabling invoices
/// @param invoiceYears the suggested invoice retention period, in years
public record CountryRules(
        String country,
        Currency currency,
        String zone,
        @Nullable BigDecimal vatPercent,
        int withdrawalDaysMin,
        int minimumAge,
        boolean pricePerLitre,
        boolean invoices,
        int invoiceYears) {

    private static final Map<String, CountryRules> BY_COUNTRY = read();

    public static Optional<CountryRules> of(String country) {
        return Optional.ofNullable(BY_COUNTRY.get(country));
    }

    public static List<CountryRules> all() {
        return List.copyOf(BY_COUNTRY.values());
    }

    private static Map<String, CountryRules> read() {
        try {
            return new ClassPathResource("/country-rules.txt", CountryRules.class)
                    .getContentAsString(UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(CountryRules::parse)
                    .collect(Collectors.toMap(CountryRules::country, it -> it));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CountryRules parse(String line) {
        var cells = line.split(" +", -1);
        return new CountryRules(
                cells[0],
                Currency.getInstance(cells[1]),
                cells[2],
                cells[3].equals("-") ? null : new BigDecimal(cells[3]),
                Integer.parseInt(cells[4]),
                Integer.parseInt(cells[5]),
                cells[6].equals("yes"),
                cells[7].equals("yes"),
                Integer.parseInt(cells[8]));
    }
}
