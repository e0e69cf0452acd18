package com.winemall.order.orders.core.order;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderOriginTest {

    @ParameterizedTest
    @CsvSource({"WAITLIST, QUEUE", "ALLOCATION_REQUEST, ALLOCATION_REQUEST", "BALLOT, BALLOT"})
    void an_origin_is_stored_under_the_name_that_version_1_0_0_reads(
            OrderOrigin origin, String stored) {
        assertThat(origin).hasToString(stored);
        assertThat(OrderOrigin.of(stored)).isEqualTo(origin);
    }
}
