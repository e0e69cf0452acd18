package com.winemall.starter.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchTextTest {

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "Château d’Yquem, d'yquem",
                "Château d'Yquem, d’yquem",
                "Château d’Yquem, CHATEAU DYQUEM",
                "Großes Gewächs, grosses gewachs",
                "Großes Gewächs, grosses gewaechs",
                "Œuvre, oeuvre",
                "Sœur Œuvre, œuvre",
                "J.J. Prüm, jj pruem",
                "Saint-Émilion, saint emilion",
                "Saint Émilion, saint-emilion",
                "샤또 마고, ㅅㄸ",
                "샤또 마고, ㅅㄸㅁㄱ",
                "샤또 마고, 마고",
                "샤또 마고, 샤ㄸ",
                "각시, ㄳ",
                "Łódź 2020, lodz ２０２０",
            })
    void text_is_found_as_customers_type_it(String text, String query) {
        var stored = SearchText.of(List.of(text));

        assertThat(stored).contains(SearchText.words(query));
    }

    @Test
    void decomposed_letters_are_the_same_as_composed_ones() {
        assertThat(SearchText.folded("Cha\u0302teau"))
                .isEqualTo(SearchText.folded("Château"))
                .isEqualTo("chateau");
    }

    @Test
    void names_are_sorted_as_customers_expect() {
        assertThat(
                        Stream.of("Zind", "Élan", "eden", "Émile", "Ober", "Öko", "나무", "각시", "가을")
                                .sorted((one, other) ->
                                        SearchText.folded(one).compareTo(SearchText.folded(other))))
                .containsExactly("eden", "Élan", "Émile", "Ober", "Öko", "Zind", "가을", "각시", "나무");
    }
}
