package com.winemall.notification.email;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmailTest {

    @Test
    void only_the_confirmations_of_a_long_waitlist_are_throttled() {
        var joinedAt = at("02T15:00");

        assertThat(Email.Schedule.ofWaitlistPosition(joinedAt, 50)).isNull();
        assertThat(Email.Schedule.ofWaitlistPosition(joinedAt, 9_000))
                .isEqualTo(new Email.Schedule(at("02T15:30"), null));
    }

    @ParameterizedTest
    @CsvSource({"03T15:00, 03T12:00", "03T09:00, 02T21:00", "02T15:05, 02T15:04"})
    void a_customer_is_reminded_by_day_and_in_time_to_pay(String deadline, String reminder) {
        var schedule =
                Email.Schedule.ofPaymentReminder(at(deadline), ZoneOffset.UTC, at("02T15:00"));

        assertThat(schedule).contains(new Email.Schedule(at(reminder), at(deadline)));
    }

    @ParameterizedTest
    @CsvSource({"300, 120", "100, 50", "20, 10"})
    void a_customer_who_abandons_the_checkout_is_asked_to_pay_while_half_of_the_time_is_left(
            int left, int afterCheckout) {
        var now = at("02T15:00");
        var deadline = now.plusSeconds(left);

        assertThat(Email.Schedule.afterCheckout(now, deadline).dueAt())
                .isEqualTo(now.plusSeconds(afterCheckout));
    }

    private static Instant at(String dayAndTime) {
        return Instant.parse("2026-03-" + dayAndTime + ":00Z");
    }
}
