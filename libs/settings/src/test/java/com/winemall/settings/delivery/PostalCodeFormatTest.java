package com.winemall.settings.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostalCodeFormatTest {

    @ParameterizedTest
    @CsvSource({
        "KR, ６３１２２, 63122",
        "KR, KR-63000, 63000",
        "KR, x,",
        "KR, 6300,",
        "KR, 110-110,",
        "DE, D-25980, 25980",
        "FR, 75 001, 75001",
        "GB, po35aa, PO3 5AA",
        "GB, GB-PO30 1AA, PO30 1AA",
        "GB, PO30,",
        "JP, 〒１００ー０００１, 100-0001",
        "PL, 00950, 00-950",
        "LV, 1073, LV-1073",
        "NL, 1012ab, 1012 AB",
        "US, 902101234, 90210-1234",
        "AR, c1070aam, C1070AAM",
        "CA, k1a0b1, K1A 0B1",
        "HK, 999077,"
    })
    void a_customers_code_is_written_as_its_country_does_or_rejected(
            String country, String input, String written) {
        assertThat(PostalCodeFormat.of(country).normalize(input).orElse(null)).isEqualTo(written);
    }

    @ParameterizedTest
    @CsvSource({
        "FR, 97-98, 97..98, PREFIX",
        "FR, 97 – 98, 97..98, PREFIX",
        "FR, 20*, 20, PREFIX",
        "KR, 63000~63644, 63000..63644, PREFIX",
        "KR, KR-63, 63, PREFIX",
        "LV, LV-10..LV-21, 10..21, PREFIX",
        "PL, 00-950, 00950, PREFIX",
        "PL, 00-001 - 04-999, 00001..04999, PREFIX",
        "US, 96701-96898, 96701..96898, PREFIX",
        "JP, 900..907, 900..907, PREFIX",
        "CA, x0a-x0c, X0A..X0C, PREFIX",
        "GB, b, B, AREA",
        "GB, PO30-PO41, PO30..PO41, DISTRICT",
        "GB, IV1..IV56, IV1..IV56, DISTRICT",
        "GB, ph1 5, PH1 5, SECTOR"
    })
    void a_merchants_entry_is_understood(
            String country, String input, String entry, PostalCodeFormat.Level level) {
        var format = PostalCodeFormat.of(country);

        var range = format.range(input).orElseThrow();

        assertThat(range.entry()).isEqualTo(entry);
        assertThat(format.levelOf(range)).isEqualTo(level);
        assertThat(format.range(entry)).contains(range);
    }

    @ParameterizedTest
    @CsvSource({
        "KR, 63 64",
        "KR, 63-",
        "KR, 64..63",
        "KR, 63..63644",
        "KR, 1..2..3",
        "KR, 630000",
        "KR, Jeju",
        "KR, ''",
        "FR, 97/98",
        "JP, 900-907",
        "GB, PO30-41",
        "GB, QQ1",
        "HK, 1"
    })
    void an_entry_that_is_impossible_or_ambiguous_is_rejected(String country, String input) {
        assertThat(PostalCodeFormat.of(country).range(input)).isEmpty();
    }

    @Test
    void each_countrys_example_is_valid_and_has_the_key_of_its_entry() {
        assertThat(Stream.of(Locale.getISOCountries()).filter(PostalCodeFormat::existsIn))
                .hasSizeGreaterThan(170)
                .allSatisfy(country -> {
                    var format = PostalCodeFormat.of(country);
                    var code = format.example();
                    var range = format.range(code + ".." + code).orElseThrow();

                    assertThat(format.normalize(code)).contains(code);
                    assertThat(format.key(range.entry())).isEqualTo(format.key(code));
                });
    }
}
