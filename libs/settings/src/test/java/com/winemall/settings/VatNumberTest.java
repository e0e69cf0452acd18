package com.winemall.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VatNumberTest {

    @ParameterizedTest
    @CsvSource({
        "fr 40 303 265 045,    FR, true",
        "40303265045,          FR, true",
        "DE136695976,          FR, true",
        "B58378431,            ES, true",
        "094259216,            GR, true",
        "CHE-107.787.577 MWST, CH, true",
        "NO995525828MVA,       NO, true",
        "123-45-67890,         KR, true",
        "FR12,                 FR, false",
        "FR12,                 KR, false",
        "FR4030326504,         FR, false",
        "12345,                DE, false",
        "none,                 KR, false"
    })
    void a_number_has_the_format_of_its_prefix_or_else_of_its_country(
            String number, String country, boolean isWellFormed) {
        assertThat(VatNumber.isWellFormed(number, country)).isEqualTo(isWellFormed);
    }
}
