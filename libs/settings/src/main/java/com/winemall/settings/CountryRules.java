package com.winemall.settings;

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

/// One line of `country-rules.txt`, which names the sources.
///
/// @param country in two letters (ISO 3166-1)
/// @param zone the id of a time zone
/// @param vatPercent absent unless one rate is known to apply to all wines
/// @param withdrawalDaysMin 0 if the law demands no days for a return
/// @param pricePerLitre whether each price has to be shown per litre, too
/// @param invoices whether the console proposes to turn invoices on
/// @param invoiceYears for how many years the console proposes to keep them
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
