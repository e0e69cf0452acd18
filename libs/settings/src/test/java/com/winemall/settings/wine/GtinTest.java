package com.winemall.settings.wine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
                "04252615",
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

    @ParameterizedTest
    @CsvSource({"04252614, 042100005264", "01234531, 012300000451", "01234543, 012340000053"})
    void a_upc_e_stands_for_its_upc_a(String printed, String expanded) {
        assertThat(Gtin.of(printed)).contains(new Gtin(expanded));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2093411789716",
                "2999999999991",
                "212345678909",
                "412345678903",
                "0212345678909",
                "0412345678903",
                "02093411789716",
                "12093411789713",
                "21234569",
                "01234565",
                "0000021234569",
                "001234000057",
                "001000001233",
                "9812345678902",
                "9912345678909",
                "512345678900",
                "9521234567899"
            })
    void an_in_store_number_or_a_coupon_is_valid_but_not_globally_unique(String digits) {
        assertThat(Gtin.of(digits)).map(Gtin::isGloballyUnique).contains(false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "04252614",
                "96385074",
                "036000291452",
                "4006381333931",
                "24006381333935",
                "40063812"
            })
    void the_number_of_a_manufacturer_is_globally_unique(String digits) {
        assertThat(Gtin.of(digits)).map(Gtin::isGloballyUnique).contains(true);
    }
}
