package com.winemall.order.fulfilment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrackingNumbersTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "681200000001 681200000002",
                "6812-0000-0001\n6812-0000-0002",
                "6812 0000 0001, 6812 0000 0002",
                "681200000001/681200000002;"
            })
    void two_numbers_in_one_cell_are_two_parcels(String cell) {
        assertThat(TrackingNumbers.split(cell))
                .map(TrackingNumbers::normalize)
                .containsExactly("681200000001", "681200000002");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "6812 3456 7890",
                "1Z 999 AA1 01 2345 6784",
                "EE 123456789 KR",
                "2026/77",
                "6,81235E+11",
                ""
            })
    void the_groups_of_one_number_stay_together(String cell) {
        assertThat(TrackingNumbers.split(cell)).containsExactly(cell);
    }
}
