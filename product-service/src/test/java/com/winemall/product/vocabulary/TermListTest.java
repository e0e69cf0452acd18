package com.winemall.product.vocabulary;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.product.wine.Localized;
import com.winemall.product.wine.Wine;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class TermListTest {

    @ParameterizedTest
    @CsvSource({
        "아르헨티나, Argentina, 아르헨티나",
        "USA, United States, 미국",
        "fr, France, 프랑스",
        "오스트레일리아, Australia, 호주",
        "이태리, Italy, 이탈리아",
        "Atlantis, Atlantis, Atlantis"
    })
    void a_country_is_known_by_each_of_its_names(String entered, String en, String ko) {
        assertThat(TermList.COUNTRIES.of(entered))
                .extracting(Term::en, Term::ko)
                .containsExactly(en, ko);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "St-Emilion Grand Cru | Saint-Émilion Grand Cru | 생떼밀리옹 그랑 크뤼",
                "Chablis 1er Cru 'Montmains' | Chablis 1er Cru 'Montmains' | 샤블리 프리미에 크뤼 'Montmains'",
                "Chianti Classico Riserva DOCG | Chianti Classico Riserva DOCG | 키안티 클라시코 리제르바 DOCG",
                "Central Valley (CL) | Central Valley (CL) | 센트럴 밸리 (CL)",
                "Atlantis Grand Cru | Atlantis Grand Cru | Atlantis Grand Cru"
            })
    void a_region_is_known_with_a_rank_or_a_remark_after_it(String entered, String en, String ko) {
        assertThat(TermList.REGIONS.of(entered))
                .extracting(Term::en, Term::ko)
                .containsExactly(en, ko);
    }

    @Test
    void a_grape_keeps_its_name_and_is_found_by_its_synonyms() {
        assertThat(TermList.GRAPES.of("Shiraz").ko()).isEqualTo("쉬라즈");
        assertThat(TermList.GRAPES.of("Syrah/Shiraz").ko()).isEqualTo("시라/쉬라즈");
        assertThat(TermList.GRAPES.relatedNames("Shiraz")).contains("Syrah", "시라");
        assertThat(TermList.GRAPES.relatedNames("Pinot Nero"))
                .contains("Pinot Noir", "Spätburgunder");
    }

    @Test
    void a_region_is_found_by_those_around_it_but_not_by_those_inside_it() {
        assertThat(TermList.REGIONS.relatedNames("Médoc"))
                .contains("Bordeaux", "보르도")
                .doesNotContain("Pauillac");
    }

    @Test
    void a_new_translation_keeps_the_former_one_as_a_name_and_the_place_of_the_region() {
        var list =
                TermList.REGIONS.with(
                        List.of(
                                new Term(
                                        LocalizedText.of("Pauillac", "포이야크 마을"), List.of(), null)));

        assertThat(list.of("뽀이약").ko()).isEqualTo("포이야크 마을");
        assertThat(list.filedUnder("Pauillac"))
                .extracting(Term::en)
                .containsExactly("Pauillac", "Médoc", "Bordeaux");
    }

    @Test
    void no_name_hides_that_of_another_term() {
        for (var list :
                List.of(
                        TermList.COUNTRIES,
                        TermList.REGIONS,
                        TermList.GRAPES,
                        TermList.FOODS,
                        TermList.CRITICS)) {
            assertThat(list.all())
                    .filteredOn(
                            term -> term.mainNames().anyMatch(name -> !term.equals(list.of(name))))
                    .isEmpty();
        }
    }

    @Test
    void all_terms_of_the_sample_wines_are_listed() {
        var wines =
                JsonMapper.shared()
                        .readTree(Path.of("../tools/local-mall/src/main/resources/wines.json"));

        assertThat(wines)
                .isNotEmpty()
                .allSatisfy(wine -> {
                    var korean =
                            Localized.of(
                                            TermLists.BUILT_IN,
                                            JsonMapper.shared().treeToValue(wine, Wine.class))
                                    .ko();
                    assertThat(korean.country() + korean.region() + korean.grapes())
                            .doesNotContainPattern("[A-Za-z]");
                });
    }
}
