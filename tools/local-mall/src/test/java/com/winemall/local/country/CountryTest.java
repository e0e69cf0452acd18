package com.winemall.local.country;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.InitialSettings;
import com.winemall.settings.delivery.PostalCodeFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CountryTest {

    @ParameterizedTest
    @CsvSource({"KR, ko, 45000", "FR, fr, 2300", "DE, de, 2300", "US, en, 2600", "JP, en, 3800"})
    void a_country_has_its_language_and_round_prices_in_minor_units(
            String code, String language, long price) {
        var country = new Country(code);

        assertThat(country.language()).isEqualTo(language);
        assertThat(country.price(45_000)).isEqualTo(price);
    }

    @ParameterizedTest
    @MethodSource("com.winemall.local.country.Country#codes")
    void each_country_has_prices_an_address_and_settings_that_the_shop_accepts(String code) {
        var country = new Country(code);
        var postalCode = country.address("Jane Roe", 0).get("postalCode");

        assertThat(country.price(12_000)).isPositive();
        assertThat(PostalCodeFormat.of(code).normalize(postalCode)).isPresent();
        assertThat(InitialSettings.of(country.settings()).region().country()).isEqualTo(code);
    }
}
