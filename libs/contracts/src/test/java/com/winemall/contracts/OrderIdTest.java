package com.winemall.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OrderIdTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "6D81 0917",
                "6D81-0917",
                "#6d81\u00a00917",
                "６Ｄ８１－０９１７",
                "2026.12.31\t입금\t110,000\t김하늘6D810917",
                "VIR SEPA LEE6D81 0917 110,00 EUR"
            })
    void a_number_is_found_however_it_is_written(String text) {
        assertThat(OrderId.numbersIn(text)).contains("6d810917");
    }

    @Test
    void words_and_a_part_of_a_number_are_no_number() {
        assertThat(OrderId.numbersIn("Almaviva 2020")).isEmpty();
        assertThat(OrderId.numbersIn("6D81 091")).isEmpty();
    }
}
