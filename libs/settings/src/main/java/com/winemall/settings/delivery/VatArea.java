package com.winemall.settings.delivery;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The territory within which a sale is never an export (ADR 104). It is the shop's country, unless
/// that shares its VAT territory with others.
public final class VatArea {

    /// Directive 2006/112/EC, articles 5 to 7. Northern Ireland belongs to it for goods (Protocol
    /// on Ireland/Northern Ireland, article 8). Åland and the French overseas territories have
    /// country codes of their own, but are also addressed by their Finnish or French postal codes.
    public static final VatArea EUROPEAN_UNION =
            new VatArea(
                    "AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IT LT LU LV MC MT NL PL PT RO SE SI SK",
                    List.of(new Place("GB", "BT")),
                    List.of(
                            new Place("DE", "27498"), // Heligoland
                            new Place("DE", "78266"), // Büsingen
                            new Place("ES", "35"), // Canary Islands
                            new Place("ES", "38"),
                            new Place("ES", "51"), // Ceuta
                            new Place("ES", "52"), // Melilla
                            new Place("FI", "22"), // Åland
                            new Place("FR", "97"), // Overseas. 980 is Monaco.
                            new Place("FR", "984"),
                            new Place("FR", "986"),
                            new Place("FR", "987"),
                            new Place("FR", "988"),
                            new Place("GR", "63086"), // Mount Athos
                            new Place("GR", "63087"),
                            new Place("IT", "22061"), // Campione d'Italia
                            new Place("IT", "23041"))); // Livigno

    /// With the Isle of Man, but without the Channel Islands (HMRC manual VATPOSG2300).
    private static final VatArea UNITED_KINGDOM =
            new VatArea("GB IM", List.of(), List.of(new Place("GB", "GY"), new Place("GB", "JE")));

    /// With Liechtenstein and Büsingen, but without Samnaun (Swiss VAT Act, articles 3 and 4).
    private static final VatArea SWITZERLAND =
            new VatArea(
                    "CH LI",
                    List.of(new Place("DE", "78266")),
                    List.of(new Place("CH", "7562"), new Place("CH", "7563")));

    /// Without Svalbard and Jan Mayen (Norwegian VAT Act, section 1-2).
    private static final VatArea NORWAY =
            new VatArea("NO", List.of(), List.of(new Place("NO", "917"), new Place("NO", "8099")));

    private final Set<String> countries;
    private final List<Place> included;
    private final List<Place> excluded;

    private VatArea(String countries, List<Place> included, List<Place> excluded) {
        this.countries = Set.of(countries.split(" "));
        this.included = included;
        this.excluded = excluded;
    }

    /// @param country the shop's ISO 3166-1 alpha-2 country code
    public static VatArea of(String country) {
        return Stream.of(EUROPEAN_UNION, UNITED_KINGDOM, SWITZERLAND, NORWAY)
                .filter(it -> it.countries.contains(country))
                .findFirst()
                .orElseGet(() -> new VatArea(country, List.of(), List.of()));
    }

    /// @param postalCode the postal code as it was typed; empty for the main part of the country
    public boolean contains(String country, String postalCode) {
        return countries.contains(country)
                ? excluded.stream().noneMatch(it -> it.contains(country, postalCode))
                : included.stream().anyMatch(it -> it.contains(country, postalCode));
    }

    /// Returns the sorted countries in which a zone has destinations inside this area. A range of
    /// postal codes is judged by its ends, so use the result only for a warning.
    public List<String> countriesIn(DeliveryZone zone, Tariff tariff) {
        var wholeCountries = countries.stream().map(it -> new Place(it, ""));
        var ends =
                zone.postalCodes().stream()
                        .map(PostalCodeRange::ofEntry)
                        .flatMap(it -> Stream.of(it.first(), it.last()))
                        .map(it -> new Place(zone.countries().getFirst(), it));
        return Stream.concat(Stream.concat(wholeCountries, included.stream()), ends)
                .filter(it -> contains(it.country(), it.prefix()))
                .filter(it ->
                        tariff.zoneAt(it.country(), it.prefix()).filter(zone::equals).isPresent())
                .map(Place::country)
                .distinct()
                .sorted()
                .toList();
    }

    /// The postal codes of a country that begin with a prefix.
    private record Place(String country, String prefix) {

        boolean contains(String otherCountry, String postalCode) {
            return country.equals(otherCountry)
                    && PostalCodeFormat.of(country).key(postalCode).startsWith(prefix);
        }
    }
}
