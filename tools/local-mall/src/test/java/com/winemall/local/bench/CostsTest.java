package com.winemall.local.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.components.ProcessCost;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CostsTest {

    @Test
    void the_cpu_time_of_a_running_component_is_the_difference() {
        assertThat(costs(1, 9).since(costs(1, 4), "gateway")).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void the_cpu_time_of_a_restarted_component_counts_from_its_start() {
        assertThat(costs(2, 3).since(costs(1, 4), "gateway")).isEqualTo(Duration.ofSeconds(3));
    }

    private static Costs costs(long pid, long seconds) {
        return new Costs(
                Map.of("gateway", new ProcessCost(pid, Duration.ofSeconds(seconds), 0)),
                Duration.ZERO);
    }
}
