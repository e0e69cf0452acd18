package com.winemall.settings.delivery;

import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.contracts.pricing.DeliveryRate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Where the shop delivers, and at which rate.
public final class Tariff {

    private static final List<String> ALL_COUNTRIES = List.of(Locale.getISOCountries());
    private static final Comparator<DeliveryZone> POSTAL_CODES_FIRST =
            Comparator.comparing((DeliveryZone it) -> it.postalCodes().isEmpty())
                    .thenComparing(it -> it.countries().isEmpty());

    private final List<DeliveryZone> zones;
    private final List<ZonePart> parts;

    public Tariff(List<DeliveryZone> zones) {
        this.zones = zones.stream().sorted(POSTAL_CODES_FIRST).toList();
        this.parts = this.zones.stream().flatMap(ZonePart::allOf).toList();
    }

    /// Returns a tariff with one price for all places and any number of bottles.
    ///
    /// @param countries the destination countries; empty for all countries
    public static Tariff flat(long cost, @Nullable Long freeFrom, List<String> countries) {
        return new Tariff(
                List.of(
                        new DeliveryZone(
                                null,
                                countries,
                                List.of(),
                                List.of(new DeliveryPrice(null, cost)),
                                freeFrom)));
    }

    /// Returns the zones, those with postal codes first and that for all countries last.
    public List<DeliveryZone> zones() {
        return zones;
    }

    /// Returns the zone whose range of postal codes or whose list of countries is the narrowest
    /// that contains the place, or empty if the shop does not deliver there.
    ///
    /// @param country the two-letter country code (ISO 3166-1)
    /// @param postalCode the postal code as it was typed; empty if there is none
    public Optional<DeliveryZone> zoneAt(String country, String postalCode) {
        var key = PostalCodeFormat.of(country).key(postalCode);
        return parts.stream()
                .filter(it -> it.contains(country, key))
                .reduce((best, next) -> next.isNarrowerThan(best) ? next : best)
                .map(ZonePart::zone);
    }

    /// Whether an address in this country must have a postal code. A code that the country leaves
    /// optional is required if a zone depends on it, or omitting it would avoid the zone's price
    /// and VAT.
    public boolean requiresPostalCode(String country) {
        return PostalCodeFormat.of(country).isRequired()
                || zones.stream()
                        .anyMatch(it ->
                                !it.postalCodes().isEmpty() && it.countries().contains(country));
    }

    /// Validates the postal code of an address, and returns it as its country writes it.
    ///
    /// @param input the postal code; empty if there is none
    /// @return empty if the code is invalid, or is missing but [required][#requiresPostalCode]
    public Optional<String> validPostalCode(String country, String input) {
        return !PostalCodeFormat.existsIn(country)
                        || (input.isBlank() && !requiresPostalCode(country))
                ? Optional.of(input.strip())
                : PostalCodeFormat.of(country).normalize(input);
    }

    /// Returns the rate of [#zoneAt].
    public Optional<DeliveryRate> rateAt(String country, String postalCode) {
        return zoneAt(country, postalCode).map(DeliveryZone::rate);
    }

    /// Returns another zone that shares places with this one, where neither of them is narrower.
    public Optional<DeliveryZone> inConflictWith(DeliveryZone zone) {
        var zoneParts = ZonePart.allOf(zone).toList();
        return parts.stream()
                .filter(other -> !other.zone().equals(zone))
                .filter(other -> zoneParts.stream().anyMatch(other::conflictsWith))
                .findFirst()
                .map(ZonePart::zone);
    }

    /// Returns the rate that is assumed until a customer has given an address.
    ///
    /// @param shopCountry the shop's country
    public DeliveryRate domesticRate(String shopCountry) {
        return rateAt(shopCountry, "").orElseGet(() -> zones.getFirst().rate());
    }

    /// Returns the countries in which the shop delivers to at least some places.
    public List<String> countries() {
        return zones.getLast().countries().isEmpty()
                ? ALL_COUNTRIES
                : zones.stream().flatMap(it -> it.countries().stream()).distinct().toList();
    }

    /// Returns whether the cost depends on the place or on the number of bottles.
    public boolean varies() {
        return zones.size() > 1 || zones.getFirst().prices().getFirst().upTo() != null;
    }
}
