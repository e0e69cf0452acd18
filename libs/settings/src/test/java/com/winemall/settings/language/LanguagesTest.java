package com.winemall.settings.language;

import static com.winemall.contracts.Language.ENGLISH;
import static com.winemall.contracts.Language.KOREAN;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LanguagesTest {

    private static final Messages TEXTS = Messages.named("sample");

    @Test
    void the_languages_and_their_countries_come_from_the_files() {
        assertThat(Languages.all()).startsWith(ENGLISH).contains(KOREAN);
        assertThat(Languages.ofCountry("KR")).isEqualTo(KOREAN);
        assertThat(Languages.ofCountry("NZ")).isEqualTo(ENGLISH);
    }

    @ParameterizedTest
    @CsvSource({
        "ko-KR, ko",
        "'fr,ko;q=0.8,en;q=0.5', ko",
        "'ko;q=0.5,en', en",
        "ko;q=0, en",
        "kok, en",
        "pt-br, pt-BR",
        "pt-PT, pt",
        "ko;q=high, en",
        ", en"
    })
    void a_reader_gets_the_offered_language_that_they_prefer(@Nullable String header, String code) {
        var offered = List.of(ENGLISH, KOREAN, Language.of("pt"), Language.of("pt-BR"));

        assertThat(Languages.accepted(header, offered)).isEqualTo(Language.of(code));
    }

    @Test
    void a_text_of_the_merchant_is_inserted_in_the_language_of_the_sentence() {
        var sold = TEXTS.inAllLanguages("sold", LocalizedText.of("Barolo", "바롤로"));

        assertThat(sold.en()).isEqualTo("Barolo is sold out.");
        assertThat(sold.ko()).isEqualTo("품절입니다: 바롤로");
    }

    @Test
    void a_missing_text_or_file_falls_back_to_english() {
        assertThat(TEXTS.get(KOREAN, "later")).isEqualTo("It's not translated yet.");
        assertThat(TEXTS.get(Language.of("ja"), "sold", LocalizedText.of("Barolo", "바롤로")))
                .isEqualTo("Barolo is sold out.");
    }
}
