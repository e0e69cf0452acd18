package com.winemall.product.imports.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScoresTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "James Suckling 95; Jancis Robinson 17,5 / 20; | James Suckling 95; Jancis Robinson 17.5/20",
                "RP100; JS: 95 points; 파커 96점 | RP 100; JS 95; 파커 96",
                "Wine21 4.50/5 | Wine21 4.5/5"
            })
    void a_cell_is_read_as_merchants_write_it(String cell, String written) {
        assertThat(Scores.ofCell(cell).map(Scores::cell)).contains(written);
    }

    @ParameterizedTest
    @ValueSource(strings = {"95", "Gold medal", "Parker 95; 96"})
    void a_score_needs_a_critic_and_points(String cell) {
        assertThat(Scores.ofCell(cell)).isEmpty();
    }
}
