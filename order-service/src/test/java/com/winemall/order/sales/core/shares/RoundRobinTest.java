package com.winemall.order.sales.core.shares;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RoundRobinTest {

    @Test
    void each_request_gets_a_unit_before_any_gets_another() {
        int[] requested = {999, 1, 0, 3};

        assertThat(RoundRobin.deal(requested, 2)).containsExactly(1, 1, 0, 0);
        assertThat(RoundRobin.deal(requested, 6)).containsExactly(3, 1, 0, 2);
        assertThat(RoundRobin.deal(requested, 2_000)).containsExactly(requested);
    }
}
