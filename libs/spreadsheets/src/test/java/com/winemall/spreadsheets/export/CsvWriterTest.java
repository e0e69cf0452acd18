package com.winemall.spreadsheets.export;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvWriterTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=HYPERLINK(\"http://evil.example\")",
                "+1+1",
                "-2+3",
                "@SUM(A1)",
                "\t=1",
                "\r=1",
                "＝1+1",
                "'=1"
            })
    void a_text_that_begins_like_a_formula_stays_a_text(String text) {
        assertThat(CsvWriter.cell(text)).isEqualTo("\"'" + text.replace("\"", "\"\"") + "\"");
        assertThat(CsvWriter.textOf("'" + text)).isEqualTo(text);
    }

    @Test
    void quotes_and_line_breaks_stay_within_their_cell() {
        assertThat(CsvWriter.cell("a \"b\",\n=c")).isEqualTo("\"a \"\"b\"\",\n=c\"");
    }

    @Test
    void numbers_stay_numbers_and_absent_values_are_empty() {
        assertThat(CsvWriter.cell(-5_000L)).isEqualTo("-5000");
        assertThat(CsvWriter.cell(null)).isEmpty();
    }

    @Test
    void an_apostrophe_that_was_typed_stays() {
        assertThat(CsvWriter.textOf("'t Nieuwe")).isEqualTo("'t Nieuwe");
        assertThat(CsvWriter.textOf("'")).isEqualTo("'");
    }
}
