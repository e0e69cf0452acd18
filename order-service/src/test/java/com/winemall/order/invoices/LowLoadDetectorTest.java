package com.winemall.order.invoices;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LowLoadDetectorTest {

    private static final Instant START = Instant.parse("2027-03-01T10:00:00Z");

    private final LowLoadDetector lowLoadDetector = new LowLoadDetector();

    @Test
    void a_few_orders_do_not_delay_documents() {
        assertThat(at(0, 1_000_000)).isTrue();
        assertThat(at(1, 1_000_020)).isTrue();
        assertThat(at(61, 1_000_900)).isTrue();
    }

    @Test
    void documents_wait_until_peak_load_has_been_over_for_some_seconds() {
        at(0, 0);

        assertThat(at(1, 500)).isFalse();
        assertThat(at(2, 505)).isFalse();
        assertThat(at(6, 510)).isTrue();
        assertThat(lowLoadDetector.isAt(START.plusSeconds(7), 510, true)).isFalse();
    }

    @Test
    void sustained_load_delays_them_for_ten_minutes() {
        at(0, 0);

        assertThat(IntStream.rangeClosed(1, 700).filter(second -> at(second, 500L * second)))
                .startsWith(602)
                .hasSize(99);
    }

    private boolean at(int second, long lastChange) {
        return lowLoadDetector.isAt(START.plusSeconds(second), lastChange, false);
    }
}
