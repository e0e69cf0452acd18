package com.winemall.starter.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DelayedPartitionerTest {

    private final AtomicLong nanos = new AtomicLong();
    private final DelayedPartitioner partitioner = new DelayedPartitioner(nanos::get);

    @Test
    void added_partitions_are_used_after_the_delay() {
        assertThat(partitioner.usable("orders", 24)).isEqualTo(24);
        nanos.addAndGet(Duration.ofDays(1).toNanos());

        assertThat(partitioner.usable("orders", 30)).isEqualTo(24);
        assertThat(partitioner.usable("orders", 36)).isEqualTo(24);
        assertThat(partitioner.usable("others", 36)).isEqualTo(36);
        nanos.addAndGet(DelayedPartitioner.DELAY.toNanos());

        assertThat(partitioner.usable("orders", 36)).isEqualTo(36);
    }

    @Test
    void partitions_that_are_gone_are_not_used() {
        partitioner.usable("orders", 24);

        assertThat(partitioner.usable("orders", 4)).isEqualTo(4);
    }
}
