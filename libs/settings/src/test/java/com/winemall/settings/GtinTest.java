package com.winemall.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GtinTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "96385074",
                "036000291452",
                "4006381333931",
                "04006381333931",
                "14006381333938"
            })
    void each_length_is_a_gtin_with_its_check_digit(String digits) {
        assertThat(Gtin.of(digits)).map(Gtin::digits).contains(digits);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "96385075",
                "4006381333932",
                "14006381333931",
                "36000291452",
                "00000000",
                "400638133393X",
                ""
            })
    void another_length_or_check_digit_is_none(String text) {
        assertThat(Gtin.of(text)).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> new Gtin(text));
    }
}
