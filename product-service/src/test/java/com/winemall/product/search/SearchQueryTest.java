package com.winemall.product.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.search.SearchQuery.BottleSize;
import com.winemall.product.search.SearchQuery.NonVintage;
import com.winemall.product.search.SearchQuery.PriceRange;
import com.winemall.product.search.SearchQuery.ScoreFrom;
import com.winemall.starter.search.SearchText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SearchQueryTest {

    private static final int WON = 0;
    private static final int EURO = 2;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    under 50,000 won | 0      | 49999
                    up to 50k        | 0      | 50000
                    5만원 이하          | 0      | 50000
                    5만이하의           | 0      | 50000
                    2만 5천원 미만       | 0      | 24999
                    2.5만원까지         | 0      | 25000
                    오만원 이하          | 0      | 50000
                    만5천원 이하         | 0      | 15000
                    50000원 이내       | 0      | 50000
                    만원대              | 10000  | 19999
                    3만원대             | 30000  | 39999
                    20만원대            | 200000 | 299999
                    3~5만원            | 30000  | 50000
                    3만원에서 5만원 사이   | 30000  | 50000
                    십만원 이상          | 100000 |
                    """)
    void a_price_in_won_is_understood(String query, long min, Long max) {
        assertThat(SearchQuery.of("barolo " + query, WON))
                .isEqualTo(barolo(new PriceRange(min, max == null ? Long.MAX_VALUE : max)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Under €30         | 0     | 2999
                    <30               | 0     | 2999
                    max 22,99 €       | 0     | 2299
                    30 euros or less  | 0     | 3000
                    up to €2000       | 0     | 200000
                    between 20 and 50 | 2000  | 5000
                    $20-50            | 2000  | 5000
                    over 1.000        | 100001 |
                    """)
    void a_price_is_typed_in_major_units(String query, long min, Long max) {
        assertThat(SearchQuery.of(query + " barolo", EURO))
                .isEqualTo(barolo(new PriceRange(min, max == null ? Long.MAX_VALUE : max)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1.5L | 1500",
                "1,5 l | 1500",
                "1,500ml | 1500",
                "37.5cl | 375",
                "0.375 litre | 375",
                "3리터 | 3000"
            })
    void a_size_is_understood_in_any_unit(String query, int ml) {
        assertThat(SearchQuery.of("barolo " + query, WON))
                .isEqualTo(barolo(new BottleSize(ml, null)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"NV", "n.v.", "non-vintage", "논빈티지"})
    void a_blend_of_years_has_several_names(String query) {
        assertThat(SearchQuery.of("barolo " + query, WON)).isEqualTo(barolo(new NonVintage()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"95+", "95 points", "at least 95 pts", "95점 이상"})
    void points_are_not_a_price(String query) {
        assertThat(SearchQuery.of("barolo " + query, EURO)).isEqualTo(barolo(new ScoreFrom(95)));
    }

    @Test
    void conditions_can_be_combined_and_filler_words_are_dropped() {
        assertThat(SearchQuery.of("6x750ml for barolo under 300", EURO))
                .isEqualTo(barolo(new BottleSize(750, 6), new PriceRange(0, 29_999)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "barolo from 2015",
                "2015-2018",
                "bin 28-389",
                "tawny over 20 years",
                "20년 이상",
                "under 13%",
                "2019 l'évangile",
                "canvas",
                "clover 5",
                "with",
                "1865 대부도"
            })
    void other_numbers_and_names_stay_words(String query) {
        assertThat(SearchQuery.of(query, EURO))
                .isEqualTo(new SearchQuery(SearchText.words(query), List.of()));
    }

    private static SearchQuery barolo(SearchQuery.Condition... conditions) {
        return new SearchQuery(List.of("barolo"), List.of(conditions));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "chablis à moins de 30 € | chablis under 30",
                "jusqu'à 29,90 euros | up to 29.90",
                "pas plus de 30 | at most 30",
                "entre 20 et 30 € | between 20 and 30",
                "à partir de 50 € | from 50",
                "plus de 95 points | 95 points",
                "champagne non millésimé | champagne nv",
                "pour agneau | agneau"
            })
    void conditions_are_understood_in_french(String french, String english) {
        assertThat(SearchQuery.of(french, 2)).isEqualTo(SearchQuery.of(english, 2));
    }
}
