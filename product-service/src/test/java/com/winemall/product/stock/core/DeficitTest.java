package com.winemall.product.stock.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DeficitTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final OrderId ORDER = new OrderId(new UUID(3, 1));

    @Test
    void a_report_after_a_restore_is_newer_than_those_that_the_database_has_lost() {
        var lost = Deficit.NONE.plus(1).of(List.of(ORDER), NOW).plus(-1).of(List.of(), NOW);

        var afterRestore = Deficit.NONE.plus(1).of(List.of(ORDER), NOW.plusSeconds(1));

        assertThat(afterRestore.version()).isGreaterThan(lost.version());
    }
}
