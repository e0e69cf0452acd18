package com.winemall.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.DeliveryPrice;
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

    @Test
    void a_place_without_a_zone_has_no_rate() {
        assertThat(new Tariff(List.of(KOREA)).rateAt("US", "10001")).isEmpty();
        assertThat(new Tariff(List.of(ISLANDS)).rateAt("KR", "04524")).isEmpty();
        assertThat(new Tariff(List.of(WORLD)).rateAt("ZZ", "1")).isEmpty();
    }

    @Test
    void the_shops_own_country_is_assumed_until_there_is_an_address() {
        assertThat(new Tariff(List.of(ISLANDS, WORLD, KOREA)).homeRate("KR"))
                .isEqualTo(KOREA.rate());
        assertThat(new Tariff(List.of(ISLANDS)).homeRate("KR")).isEqualTo(ISLANDS.rate());
    }
}
