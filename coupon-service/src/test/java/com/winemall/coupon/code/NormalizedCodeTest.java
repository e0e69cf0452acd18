package com.winemall.coupon.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.winemall.contracts.pricing.PromoCode;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NormalizedCodeTest {

    private static final NormalizedCode CODE = new NormalizedCode("01AB34CD56EF78GH");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "01AB-34CD-56EF-78GH",
                "01AB34CD56EF78GH",
                "01ab-34cd-56ef-78gh",
                " 01AB 34CD 56EF 78GH ",
                "oIAB-34CD-56EF-78GH",
                "OlAB-34CD-56EF-78GH",
                "0-1-A-B-3-4-C-D-5-6-E-F-7-8-G-H"
            })
    void a_code_is_the_same_however_it_is_typed(String input) {
        assertThat(NormalizedCode.parse(input)).contains(CODE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "----------------",
                "01AB-34CD-56EF-78G",
                "01AB-34CD-56EF-78GHJ",
                "01AB-34CD-56EF-78GU",
                "01AB-34CD-56EF-78G\u0000",
                "01AB-34CD-56EF-78G\u0660",
                "01AB-34CD-56EF-78G\uFF28",
                "SPRING SALE",
                "01AB_34CD_56EF_78GH"
            })
    void invalid_text_is_not_a_code(String input) {
        assertThat(NormalizedCode.parse(input)).isEmpty();
    }

    @Test
    void very_long_text_is_not_a_code() {
        assertThat(NormalizedCode.parse("-".repeat(1_000_000) + CODE.value())).isEmpty();
    }

    @Test
    void the_displayed_form_of_a_code_can_be_parsed() {
        assertThat(CODE.readable()).isEqualTo(new PromoCode("01AB-34CD-56EF-78GH"));
        assertThat(NormalizedCode.of(CODE.readable())).contains(CODE);
    }

    @Test
    void a_code_has_valid_symbols_only() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new NormalizedCode("01AB-34CD-56EF-7"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new NormalizedCode("01AB34CD56EF78G"));
    }

    @Test
    void new_codes_are_unique_and_use_all_symbols_at_all_positions() {
        var random = new SecureRandom();
        Set<NormalizedCode> fresh = new HashSet<>();
        Set<String> seen = new HashSet<>();

        for (int i = 0; i < 5_000; i++) {
            var code = NormalizedCode.random(random);
            fresh.add(code);
            for (int place = 0; place < NormalizedCode.LENGTH; place++) {
                seen.add(place + ":" + code.value().charAt(place));
            }
        }

        assertThat(fresh).hasSize(5_000);
        assertThat(seen).hasSize(NormalizedCode.LENGTH * NormalizedCode.ALPHABET.length());
    }
}
