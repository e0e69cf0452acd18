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

    /// `Address` is not among the titles, because it may mean the email address. Nor are those of a
    /// billing address, which would fill the empty columns of a different delivery address.
    static final List<ImportField> FIELDS =
            List.of(
                    field("company", "Default Address Company, Firma, Société"),
                    field(
                            "street",
                            "Default Address Address1, Shipping address 1, Address 1, Address line 1, Street address, Straße, Strasse, Straße und Hausnummer, Anschrift, Rue, Adresse 1, 주소1, 기본주소"),
                    field("houseNumber", "Hausnummer, Hausnr."),
                    field(
                            "line2",
                            "Default Address Address2, Shipping address 2, Address 2, Address line 2, Adresszusatz, Complément d'adresse, Adresse 2, 주소2, 상세주소"),
                    field(
                            "postalCode",
                            "Default Address Zip, Shipping postcode, Postcode, Zip, Zip code, PLZ, Postleitzahl, Code postal, 우편번호"),
                    field("town", "Default Address City, Shipping city, City, Ort, Stadt, Ville"),
                    field(
                            "country",
                            "Default Address Country Code, Shipping country, Country code, Land, Pays, 국가"),
                    field(
                            "phone",
                            "Default Address Phone, Shipping phone, Phone number, Telephone, Telefon, Téléphone, 휴대폰번호, 전화번호"));

    private static final Set<String> NUMBER_BEFORE_STREET =
            Set.of("AU", "CA", "FR", "GB", "IE", "LU", "NZ", "US");

    /// Files name a country by a code, or by its name in their own language.
    private static final Map<String, String> COUNTRIES = countries();

    private final String homeCountry;

    /// @param homeCountry the country of a row that names none
    AddressColumns(String homeCountry) {
        this.homeCountry = homeCountry;
    }

    private static ImportField field(String name, String titles) {
        return ImportField.optional(name, titles.split(", "));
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
