package com.winemall.settings.delivery;

import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// One range of a zone's postal codes, or the whole of a zone that has none.
///
/// @param first the [key][PostalCodeFormat#key] of the lowest prefix; empty for all codes
/// @param last the key of the highest prefix
record ZonePart(DeliveryZone zone, Set<String> countries, String first, String last) {

    /// Sorts after each character of a key.
    private static final String END = "~";

    static Stream<ZonePart> allOf(DeliveryZone zone) {
        var countries =
                zone.countries().isEmpty()
                        ? Locale.getISOCountries(Locale.IsoCountryCode.PART1_ALPHA2)
                        : Set.copyOf(zone.countries());
        if (zone.postalCodes().isEmpty()) {
            return Stream.of(new ZonePart(zone, countries, "", ""));
        }
        var format = PostalCodeFormat.of(zone.countries().getFirst());
        return zone.postalCodes().stream()
                .map(PostalCodeRange::ofEntry)
                .map(it ->
                        new ZonePart(
                                zone, countries, format.key(it.first()), format.key(it.last())));
    }

    boolean contains(String country, String key) {
        return countries.contains(country)
                && key.length() >= first.length()
                && key.compareTo(first) >= 0
                && reaches(key);
    }

    boolean isNarrowerThan(ZonePart other) {
        return isWithin(other) && !other.isWithin(this);
    }

    /// Returns whether a place is in both parts, and neither of them is narrower.
    boolean conflictsWith(ZonePart other) {
        return reaches(other.first)
                && other.reaches(first)
                && !Collections.disjoint(countries, other.countries)
                && isWithin(other) == other.isWithin(this);
    }

    private boolean reaches(String key) {
        return key.compareTo(last) <= 0 || key.startsWith(last);
    }

    private boolean isWithin(ZonePart other) {
        return other.countries.containsAll(countries)
                && lowerBound().compareTo(other.lowerBound()) >= 0
                && upperBound().compareTo(other.upperBound()) <= 0;
    }

    /// The bounds leave out the lowest and the highest characters at their ends, because `63` and
    /// `63000..63999` are the same codes.
    private String lowerBound() {
        return first.replaceFirst("[0A]+$", "");
    }

    private String upperBound() {
        return last.replaceFirst("[9Z]+$", "") + END;
    }
}
