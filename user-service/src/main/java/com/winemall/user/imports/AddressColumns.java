package com.winemall.user.imports;

import com.winemall.settings.delivery.PostalCodeFormat;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.starter.clients.api.user.ImportedAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the delivery addresses of a customer file.
final class AddressColumns {

    static final List<ImportField> FIELDS =
            Stream.of(
                            "company",
                            "street",
                            "houseNumber",
                            "line2",
                            "postalCode",
                            "town",
                            "country",
                            "phone")
                    .map(ImportField::optional)
                    .toList();

    private static final Set<String> NUMBER_BEFORE_STREET =
            Set.of("AU", "CA", "FR", "GB", "IE", "LU", "NZ", "US");

    /// Files name a country by a code, or by its name in their own language.
    private static final Map<String, String> COUNTRIES = countries();

    private final String homeCountry;

    /// @param homeCountry the country of a row that names none
    AddressColumns(String homeCountry) {
        this.homeCountry = homeCountry;
    }

    static boolean hasAnyPart(MappedFile.Row row) {
        return FIELDS.stream().anyMatch(it -> !row.get(it.name()).isEmpty());
    }

    static boolean hasAddress(MappedFile.Row row) {
        return !row.get("street").isEmpty();
    }

    /// Returns empty if the country is unknown, the postal code is none of that country, or a part
    /// is longer than an order allows.
    Optional<ImportedAddress> read(MappedFile.Row row) {
        var named = row.get("country").toLowerCase(Locale.ROOT);
        return Optional.ofNullable(named.isEmpty() ? homeCountry : COUNTRIES.get(named))
                .flatMap(country ->
                        postalCode(row.get("postalCode"), country)
                                .map(code -> address(row, code, country)))
                .filter(it ->
                        it.line1().length() <= 200
                                && (it.line2() == null || it.line2().length() <= 200)
                                && (it.town() == null || it.town().length() <= 100)
                                && it.phone().length() <= 40);
    }

    private static ImportedAddress address(MappedFile.Row row, String postalCode, String country) {
        var line2 = joined(row, ", ", "company", "line2");
        var town = joined(row, "", "town");
        return new ImportedAddress(
                NUMBER_BEFORE_STREET.contains(country)
                        ? joined(row, " ", "houseNumber", "street")
                        : joined(row, " ", "street", "houseNumber"),
                line2.isEmpty() ? null : line2,
                postalCode,
                town.isEmpty() ? null : town,
                country,
                joined(row, "", "phone"));
    }

    private static String joined(MappedFile.Row row, String separator, String... fields) {
        return Stream.of(fields)
                .map(it -> row.get(it).replace("\n", ", ").replace('\t', ' '))
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(separator));
    }

    /// Spreadsheets drop the leading zero of a code such as `01067`.
    private static Optional<String> postalCode(String text, String country) {
        if (text.isEmpty() || !PostalCodeFormat.existsIn(country)) {
            return Optional.of("");
        }
        var format = PostalCodeFormat.of(country);
        return format.normalize(text).or(() -> format.normalize("0" + text));
    }

    private static Map<String, String> countries() {
        var codes = new HashMap<>(Map.of("uk", "GB", "d", "DE", "a", "AT", "f", "FR"));
        var readers = List.of(Locale.ENGLISH, Locale.GERMAN, Locale.FRENCH, Locale.KOREAN);
        for (var code : Locale.getISOCountries()) {
            var country = Locale.of("", code);
            Stream.concat(
                            Stream.of(code, country.getISO3Country()),
                            readers.stream().map(country::getDisplayCountry))
                    .forEach(name -> codes.put(name.toLowerCase(Locale.ROOT), code));
        }
        return codes;
    }
}
