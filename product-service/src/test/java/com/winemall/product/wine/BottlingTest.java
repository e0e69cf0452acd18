package com.winemall.product.wine;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.web.InvalidField;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BottlingTest {

    @Test
    void entering_a_missing_year_makes_no_other_wine_and_changing_it_does() {
        var unknown = new Bottling(null, false, 750, 1, null);
        var of2016 = new Bottling(2016, false, 750, 1, null);

        assertThat(unknown.differencesTo(of2016)).isEmpty();
        assertThat(of2016.differencesTo(unknown)).containsExactly("vintage");
        assertThat(of2016.differencesTo(new Bottling(2017, false, 1500, 6, null)))
                .containsExactly("vintage", "bottleMl", "packSize");
    }

    @ParameterizedTest
    @CsvSource({
        "2012, false, 750,  1,  1234567",
        "2012, false, 750,  1,  12345672012",
        "2012, false, 1500, 6,  1234567201201500",
        "2012, false, 750,  12, 123456720121200750",
        "    , true,  750,  1,  12345671000",
        "    , false, 750,  1,  1234567",
        "    , false, 750,  1,  "
    })
    void a_wine_has_the_year_the_bottle_and_the_case_of_its_lwin(
            @Nullable Integer vintage,
            boolean nonVintage,
            int bottleMl,
            int packSize,
            @Nullable String lwin) {
        assertThat(new Bottling(vintage, nonVintage, bottleMl, packSize, lwin).contradictions())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2013, false, 750,  1,  12345672012,        lwin",
        "    , false, 750,  1,  12345671000,        lwin",
        "    , true,  750,  1,  12345672012,        lwin",
        "2012, false, 750,  1,  1234567201201500,   lwin",
        "2012, false, 1500, 12, 123456720121200750, lwin",
        "2012, false, 750,  6,  123456720121200750, lwin",
        "2012, true,  750,  1,  1234567,            nonVintage"
    })
    void what_contradicts_the_rest_is_named(
            @Nullable Integer vintage,
            boolean nonVintage,
            int bottleMl,
            int packSize,
            String lwin,
            String field) {
        assertThat(new Bottling(vintage, nonVintage, bottleMl, packSize, lwin).contradictions())
                .extracting(InvalidField::field)
                .containsExactly(field);
    }
}
