package com.winemall.product.vocabulary;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.search.SearchText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhoneticKeyTest {

    @ParameterizedTest
    @CsvSource({
        "샤또, 사토",
        "샤또, Château",
        "까베르네, 카베르네",
        "켄달, 캔달",
        "쇼비뇽, 소비뇽",
        "쉬라즈, 시라즈",
        "옐로우, 옐로",
        "뵈브, 붸브",
        "티냐넬로, Tignanello",
        "알마비바, Almaviva",
        "margeaux, Margaux"
    })
    void spellings_of_one_name_sound_the_same(String one, String other) {
        assertThat(sound(one)).isEqualTo(sound(other));
    }

    @ParameterizedTest
    @CsvSource({"피노, 비노", "바롤로, 보르도", "시라, 칠레", "로제, 루즈"})
    void other_names_do_not(String one, String other) {
        assertThat(sound(one)).isNotEqualTo(sound(other));
    }

    private static String sound(String name) {
        return PhoneticKey.of(SearchText.joined(name));
    }
}
