package com.winemall.notification.customer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsentRenewalJobTest {

    @ParameterizedTest
    @CsvSource({
        "2026-06-10T09:00:00Z, 2026-06-10T09:00:00Z, 2028-06-07T09:00:00Z",
        "2026-06-10T09:00:00Z, 2028-06-07T09:00:00Z, 2030-06-07T09:00:00Z",
        "2019-06-10T09:00:00Z, 2026-12-27T00:00:00Z, 2027-06-07T09:00:00Z",
        "2024-02-29T09:00:00Z, 2024-03-01T00:00:00Z, 2026-02-25T09:00:00Z"
    })
    void a_renewal_is_due_shortly_before_each_second_anniversary(
            Instant given, Instant now, Instant renewal) {
        assertThat(ConsentRenewalJob.next(given, now)).isEqualTo(renewal);
    }
}
