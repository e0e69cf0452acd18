package com.winemall.local.command;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressTest {

    @ParameterizedTest
    @CsvSource({"0, 210", "5, 210", "15, 0"})
    void a_component_counts_as_stalled_only_if_it_uses_next_to_no_cpu(
            int percentOfACore, int stalledAfter) {
        var before = ofSeconds(100);
        var progress = new Progress(before);

        var first =
                IntStream.iterate(30, second -> second <= 3_600, second -> second + 30)
                        .filter(second ->
                                progress.isStalled(
                                        ofSeconds(second),
                                        before.plus(
                                                Duration.ofMillis(10L * percentOfACore * second))))
                        .findFirst();

        assertThat(first.orElse(0)).isEqualTo(stalledAfter);
    }
}
