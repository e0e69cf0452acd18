package com.winemall.local.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.faults.BrokenRules.AuditCount;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokenRulesTest {

    private static final Instant START = Instant.parse("2026-12-20T20:00:00Z");
    private static final Instant LATER = START.plus(BrokenRules.RECOVERY);

    private final BrokenRules rules = new BrokenRules();

    @Test
    void a_rule_is_broken_if_it_does_not_hold_again_in_time() {
        rules.add(Set.of("stock"), true, START);
        assertThat(rules.count()).isEqualTo(new AuditCount(List.of(), 1, START));

        rules.add(Set.of("stock", "emails"), true, LATER);

        assertThat(rules.count()).isEqualTo(new AuditCount(List.of("stock"), 1, LATER));
    }

    @Test
    void a_rule_that_held_in_between_gets_its_time_again() {
        rules.add(Set.of("stock"), true, START);
        rules.add(Set.of(), true, START.plusSeconds(10));
        rules.add(Set.of("stock"), true, LATER);

        assertThat(rules.count()).isEqualTo(new AuditCount(List.of(), 1, LATER));
    }

    @Test
    void the_time_begins_when_all_components_are_ready() {
        rules.add(Set.of("stock"), true, START);
        rules.add(Set.of("stock"), false, START.plusSeconds(10));
        rules.add(Set.of("stock"), true, LATER);

        assertThat(rules.count()).isEqualTo(new AuditCount(List.of(), 1, LATER));
    }
}
