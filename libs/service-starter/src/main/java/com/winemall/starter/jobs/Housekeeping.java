package com.winemall.starter.jobs;

import java.time.Clock;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/// Removes the [RetentionPolicy] of all beans, in batches that are committed one by one. Each
/// declaration is a scheduled task of its own, so one that fails is logged and repeated, and stops
/// no other.
public class Housekeeping implements SchedulingConfigurer {

    public static final int BATCH_MAX = 1_000;

    private final List<RetentionPolicyProvider> keepers;
    private final JdbcClient jdbc;
    private final Clock clock;

    public Housekeeping(List<RetentionPolicyProvider> keepers, JdbcClient jdbc, Clock clock) {
        this.keepers = keepers;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
        for (var keeper : keepers) {
            for (var rows : keeper.retentionPolicies()) {
                // The first removal comes early, so that frequent restarts cannot put it off for
                // ever.
                var firstDelay = rows.interval().dividedBy(10);
                tasks.addFixedDelayTask(
                        new FixedDelayTask(() -> remove(rows), rows.interval(), firstDelay));
            }
        }
    }

    /// Removes the old rows of one bean now.
    public void tidy(RetentionPolicyProvider keeper) {
        keeper.retentionPolicies().forEach(this::remove);
    }

    private void remove(RetentionPolicy rows) {
        var before = clock.instant().minus(rows.keptFor());
        int removed;
        do {
            removed = rows.removal().remove(jdbc, before, BATCH_MAX);
        } while (removed == BATCH_MAX);
    }
}
