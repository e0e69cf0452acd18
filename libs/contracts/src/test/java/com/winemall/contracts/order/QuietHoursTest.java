package com.winemall.contracts.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuietHoursTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource({
        "2026-03-02T14:00, PT24H, 2026-03-03T14:00",
        "2026-03-02T21:59, PT24H, 2026-03-03T21:59",
        "2026-03-02T22:00, PT24H, 2026-03-04T09:00",
        "2026-03-02T03:00, PT24H, 2026-03-03T09:00",
        "2026-03-02T09:00, PT24H, 2026-03-03T09:00",
        "2026-03-02T21:30, PT1H, 2026-03-03T09:00",
        "2026-03-02T23:00, PT59M, 2026-03-02T23:59",
        // Summer time ends in this night.
        "2026-10-23T22:00, PT24H, 2026-10-25T09:00"
    })
    void only_a_short_time_ends_at_night(LocalDateTime from, Duration window, LocalDateTime end) {
        var deadline = QuietHours.deadline(at(from), window, BERLIN);

        assertThat(deadline).isEqualTo(at(end));
    }

    @ParameterizedTest
    @CsvSource({"2026-03-02T06:00, 2026-03-01T21:00", "2026-03-02T12:00, 2026-03-02T12:00"})
    void a_time_at_night_moves_to_the_evening_before(LocalDateTime expected, LocalDateTime moved) {
        assertThat(QuietHours.byDay(at(expected), BERLIN)).isEqualTo(at(moved));
    }

    private static Instant at(LocalDateTime local) {
        return local.atZone(BERLIN).toInstant();
    }
}
