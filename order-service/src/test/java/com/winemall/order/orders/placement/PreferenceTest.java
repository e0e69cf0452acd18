package com.winemall.order.orders.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PreferenceTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "wait=5 | 5",
                "wait=30 | 30",
                "wait=31 | 30",
                "wait=999999 | 30",
                "wait=0 | 0",
                "respond-async, wait=7 | 7",
                "wait = 7 | 7",
                "Wait=7;foo | 7",
            })
    void the_preferred_wait_is_read_and_limited(String header, long seconds) {
        assertThat(Preference.wait(header)).isEqualTo(Duration.ofSeconds(seconds));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "respond-async",
                "wait",
                "wait=",
                "wait=soon",
                "await=5",
                "wait=-1",
                "wait=10s",
                "wait=5.5"
            })
    void other_headers_contain_no_wait(String header) {
        assertThat(Preference.wait(header)).isNull();
    }
}
