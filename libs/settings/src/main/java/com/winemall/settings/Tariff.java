package com.winemall.settings;

import com.winemall.contracts.DeliveryPrice;
import com.winemall.contracts.DeliveryRate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Where the shop delivers, and at which rate (ADR 83). A place belongs to the narrowest zone that
/// contains it: postal codes come before countries, and those before a zone for all countries.
/// Among equals, the first one counts.
public record Tariff(List<DeliveryZone> zones) {

    private static final List<String> ALL_COUNTRIES = List.of(Locale.getISOCountries());
    private static final Comparator<DeliveryZone> NARROWEST_FIRST =
            Comparator.comparing((DeliveryZone it) -> it.postalCodes().isEmpty())
                    .thenComparing(it -> it.countries().isEmpty());

    public Tariff {
        zones = zones.stream().sorted(NARROWEST_FIRST).toList();
    }

    /// Returns a tariff with one price for all places and any number of bottles.
    ///
    /// @param countries empty for all countries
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

    /// Returns empty if the shop does not deliver there.
    public Optional<DeliveryRate> rateAt(String country, String postalCode) {
        if (!Locale.getISOCountries(Locale.IsoCountryCode.PART1_ALPHA2).contains(country)) {
            return Optional.empty();
        }
        return zones.stream()
                .filter(it -> it.contains(country, postalCode))
                .findFirst()
                .map(DeliveryZone::rate);
    }

    /// Returns the rate that is assumed until a customer has given an address.
    ///
    /// @param home the shop's country
    public DeliveryRate homeRate(String home) {
        return rateAt(home, "").orElseGet(() -> zones.getFirst().rate());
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
