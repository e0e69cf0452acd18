package com.winemall.settings.law;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountryRulesTest {

    @Test
    void france_has_euros_twenty_percent_and_fourteen_days() {
        assertThat(CountryRules.of("FR"))
                .contains(
                        new CountryRules(
                                "FR",
                                Currency.getInstance("EUR"),
                                "Europe/Paris",
                                new BigDecimal("20"),
                                14,
                                18,
                                true,
                                true,
                                10));
    }

    @Test
    void the_whole_european_economic_area_has_fourteen_days_and_prices_per_litre() {
        var area =
                "AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IS IT LI LT LU LV MT NL NO PL PT RO SE SI SK";

        assertThat(area.split(" "))
                .hasSize(30)
                .allMatch(it ->
                        lawOf(it).withdrawalDaysMin() == 14 && lawOf(it).demandsPricePerLitre());
    }

    @Test
    void each_proposal_can_be_saved_and_the_default_days_are_lawful() {
        assertThat(CountryRules.all())
                .allSatisfy(it -> {
                    assertThat(Locale.getISOCountries()).contains(it.country());
                    assertThat(ZoneId.getAvailableZoneIds()).contains(it.zone());
                    assertThat(lawOf(it.country()).withdrawalDays())
                            .isGreaterThanOrEqualTo(it.withdrawalDaysMin());
                });
    }

    @Test
    void a_country_that_is_not_listed_demands_only_an_adult() {
        var law = lawOf("CL");

        assertThat(law.withdrawalDaysMin()).isZero();
        assertThat(law.demandsPricePerLitre()).isFalse();
        assertThat(law.minimumAge()).isEqualTo(18);
    }

    @ParameterizedTest
    @CsvSource({
        "FR, '[LEGAL_GUARANTEE, SALE_TO_MINORS]', true",
        "DE, [LEGAL_GUARANTEE], true",
        "KR, [HEALTH_WARNING], false",
        "GB, [], false",
        "CH, [], false"
    })
    void notices_and_food_information_depend_on_the_country(
            String country, String notices, boolean food) {
        assertThat(lawOf(country).prescribedNotices()).hasToString(notices);
        assertThat(lawOf(country).demandsFoodInformation()).isEqualTo(food);
    }

    private static ConsumerLaw lawOf(String country) {
        return new ConsumerLaw(country, ZoneOffset.UTC, 0);
    }
}
