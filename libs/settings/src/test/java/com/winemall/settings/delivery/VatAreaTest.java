package com.winemall.settings.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VatAreaTest {

    @ParameterizedTest(name = "{0} to {3}")
    @CsvSource({
        "FR, IT, 00184, Rome, true",
        "FR, MC, 98000, Monaco, true",
        "FR, FR, 98000, Monaco by a French address, true",
        "FR, FR, 20000, Corsica, true",
        "FR, GB, bt1 5gs, Belfast, true",
        "FR, PT, 9000-018, Madeira, true",
        "FR, ES, 36001, Pontevedra, true",
        "FR, IT, '', Italy without a postal code, true",
        "MC, DE, 10115, Berlin, true",
        "FR, GB, B1 1AA, Birmingham, false",
        "FR, IM, IM1 1AA, the Isle of Man, false",
        "FR, CH, 8001, Zurich, false",
        "FR, SM, 47890, San Marino, false",
        "FR, RE, 97400, Réunion, false",
        "FR, FR, 97 400, Réunion by a French address, false",
        "FR, FR, 98714, Tahiti, false",
        "FR, FR, 98800, Nouméa, false",
        "FR, FR, 98600, Wallis, false",
        "FR, FR, 98400, the French Southern Lands, false",
        "ES, ES, 35001, Las Palmas, false",
        "ES, ES, 38001, Tenerife, false",
        "ES, ES, 51001, Ceuta, false",
        "ES, ES, 52001, Melilla, false",
        "DE, DE, D-27498, Heligoland, false",
        "DE, DE, 78266, Büsingen, false",
        "DE, FI, 22100, Åland, false",
        "DE, GR, 630 86, Karyes, false",
        "DE, GR, 630 87, Dafni, false",
        "DE, IT, 22061, Campione, false",
        "DE, IT, 23041, Livigno, false",
        "GB, IM, IM1 1AA, the Isle of Man, true",
        "GB, GB, BT1 5GS, Belfast, true",
        "GB, GB, JE2 3AB, Jersey, false",
        "GB, GB, GY1 1AA, Guernsey, false",
        "GB, IE, D02 X285, Dublin, false",
        "CH, LI, 9490, Vaduz, true",
        "LI, DE, 78266, Büsingen, true",
        "CH, CH, 7562, Samnaun-Compatsch, false",
        "CH, CH, 7563, Samnaun, false",
        "NO, NO, 9170, Svalbard, false",
        "NO, NO, 8099, Jan Mayen, false",
        "NO, SE, 111 20, Stockholm, false",
        "KR, KR, 63122, Jeju, true",
        "KR, FR, 75001, Paris, false"
    })
    void a_destination_is_inside_the_shops_vat_area_or_not(
            String shop, String country, String postalCode, String name, boolean isInside) {
        assertThat(VatArea.of(shop).contains(country, postalCode)).as(name).isEqualTo(isInside);
    }

    @Test
    void a_zone_for_all_other_countries_has_those_of_the_area_that_no_other_zone_has() {
        var neighbours = zone(List.of("DE", "FR"));
        var canaries = zone(List.of("ES"), "35", "38");
        var madrid = zone(List.of("ES"), "28");
        var others = zone(List.of());
        var tariff = new Tariff(List.of(neighbours, canaries, madrid, others));
        var area = VatArea.of("FR");

        assertThat(area.countriesIn(others, tariff))
                .contains("ES", "GB", "IT", "MC")
                .doesNotContain("CH", "DE", "FR");
        assertThat(area.countriesIn(canaries, tariff)).isEmpty();
        assertThat(area.countriesIn(madrid, tariff)).containsExactly("ES");
    }

    private static DeliveryZone zone(List<String> countries, String... postalCodes) {
        return new DeliveryZone("Zone", countries, List.of(postalCodes), List.of(), null);
    }
}
