package com.winemall.settings.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.pricing.DeliveryPrice;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TariffTest {

    private static final DeliveryZone KOREA =
            new DeliveryZone(
                    "Korea",
                    List.of("KR"),
                    List.of(),
                    List.of(new DeliveryPrice(null, 3_000)),
                    100_000L);
    private static final DeliveryZone ISLANDS =
            new DeliveryZone(
                    "Islands",
                    List.of("KR"),
                    List.of("63000..63644", "402"),
                    List.of(new DeliveryPrice(6, 6_000), new DeliveryPrice(null, 9_000)),
                    null);
    private static final DeliveryZone WORLD =
            new DeliveryZone(
                    "World",
                    List.of(),
                    List.of(),
                    List.of(new DeliveryPrice(6, 50_000), new DeliveryPrice(12, 80_000)),
                    null);

    @ParameterizedTest
    @CsvSource({
        "KR, 04524, 1, 99999, 3000",
        "KR, 04524, 18, 100000, 0",
        "KR, 62999, 1, 1, 3000",
        "KR, 63000, 6, 100000, 6000",
        "KR, 63644, 7, 1, 9000",
        "KR, 63645, 1, 1, 3000",
        "KR, 63-1 22, 99, 1, 9000",
        "KR, ６３１２２, 1, 1, 6000",
        "KR, KR-63000, 1, 1, 6000",
        "KR, Jeju 63000, 1, 1, 6000",
        "KR, ٦٣١٢٢, 1, 1, 6000",
        "KR, KR-04524, 1, 1, 3000",
        "KR, 40240, 1, 1, 6000",
        "US, 63122, 0, 0, 0",
        "US, 63122, 12, 1, 80000",
        "US, 63122, 18, 1, 130000",
        "US, 63122, 24, 1, 160000"
    })
    void the_narrowest_zone_prices_the_bottles(
            String country, String postalCode, int bottles, long subtotal, long cost) {
        var rate =
                new Tariff(List.of(WORLD, KOREA, ISLANDS))
                        .rateAt(country, postalCode)
                        .orElseThrow();

        assertThat(rate.costOf(new Bottles(bottles), subtotal)).isEqualTo(cost);
    }

    @ParameterizedTest
    @CsvSource({
        "KR, 63, 63000..63001, 63000, 63002",
        "KR, 63000..63644, 631, 63122, 63200",
        "FR, 9, 97..98, 97200, 95000",
        "GB, PO, PO30..PO41, PO30 1AA, PO3 5AA",
        "GB, PO, PO30..PO41, po411aa, po35aa",
        "GB, PH, PH1, PH1 6AA, PH16 5AA",
        "GB, PH1..PH20, PH1 5, PH15AA, PH15 2AA",
        "GB, E..EC, EC1, EC1A 1BB, E1 6AN",
        "GB, B..BT, B, B1 1AA, BT1 1AA",
        "LV, '', 10, LV-1073, 2101"
    })
    void the_narrower_postal_codes_win_in_whichever_order_they_are_listed(
            String country, String wider, String narrower, String inside, String outside) {
        var wide = zone("Wide", country, wider);
        var narrow = zone("Narrow", country, narrower);

        for (var zones : List.of(List.of(wide, narrow), List.of(narrow, wide))) {
            var tariff = new Tariff(zones);
            assertThat(tariff.zoneAt(country, inside)).contains(narrow);
            assertThat(tariff.zoneAt(country, outside)).contains(wide);
            assertThat(tariff.inConflictWith(wide)).isEmpty();
        }
    }

    @Test
    void fewer_countries_are_narrower() {
        var europe = zone("Europe", "DE FR IT", "");
        var france = zone("France", "FR", "");
        var tariff = new Tariff(List.of(WORLD, europe, france));

        assertThat(tariff.zoneAt("FR", "75001")).contains(france);
        assertThat(tariff.zoneAt("DE", "10115")).contains(europe);
        assertThat(tariff.inConflictWith(europe)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "KR, 63000..63500, KR, 63400..63644",
        "KR, 63, KR, 63000..63999",
        "KR, 40 63, KR, 63",
        "KR, '', KR, ''",
        "KR JP, '', KR US, ''",
        "'', '', '', ''"
    })
    void overlapping_zones_of_which_neither_is_narrower_are_in_conflict(
            String countries, String codes, String otherCountries, String otherCodes) {
        var one = zone("One", countries, codes);
        var other = zone("Other", otherCountries, otherCodes);

        assertThat(new Tariff(List.of(one, other)).inConflictWith(one)).contains(other);
    }

    @Test
    void neighbours_and_the_same_codes_in_two_countries_are_not_in_conflict() {
        var others =
                List.of(zone("Next", "KR", "63645..63999"), zone("France", "FR", "63000..63644"));

        assertThat(new Tariff(others).inConflictWith(ISLANDS)).isEmpty();
    }

    @Test
    void a_place_without_a_zone_has_no_rate() {
        assertThat(new Tariff(List.of(KOREA)).rateAt("US", "10001")).isEmpty();
        assertThat(new Tariff(List.of(ISLANDS)).rateAt("KR", "04524")).isEmpty();
        assertThat(new Tariff(List.of(WORLD)).rateAt("ZZ", "1")).isEmpty();
    }

    @Test
    void the_shops_own_country_is_assumed_until_there_is_an_address() {
        assertThat(new Tariff(List.of(ISLANDS, WORLD, KOREA)).domesticRate("KR"))
                .isEqualTo(KOREA.rate());
        assertThat(new Tariff(List.of(ISLANDS)).domesticRate("KR")).isEqualTo(ISLANDS.rate());
    }

    private static DeliveryZone zone(String name, String countries, String postalCodes) {
        return new DeliveryZone(name, words(countries), words(postalCodes), KOREA.prices(), null);
    }

    /// The sector in `PH1 5` is not a word of its own.
    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" (?=\\w\\w)"));
    }
}
