package com.winemall.order.sales.entry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapPreparationJobTest {

    private static final Instant NOW = Instant.parse("2027-01-04T12:00:00Z");

    @Test
    void the_heap_is_collected_five_to_fifteen_seconds_before_an_opening() {
        assertThat(IntStream.rangeClosed(-20, 20).filter(HeapPreparationJobTest::isDue))
                .containsExactly(6, 7, 8, 9, 10, 11, 12, 13, 14, 15);
    }

    @Test
    void no_opening_is_disturbed_for_a_later_one() {
        assertThat(isDue(2, 8)).isFalse();
        assertThat(isDue(-2, 8)).isFalse();
        assertThat(isDue(-60, 8)).isTrue();
    }

    private static boolean isDue(int... openingsInSeconds) {
        var openings = IntStream.of(openingsInSeconds).mapToObj(NOW::plusSeconds).toList();
        return HeapPreparationJob.isDue(openings, NOW);
    }
}
