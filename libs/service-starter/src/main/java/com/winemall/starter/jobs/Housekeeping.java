package com.winemall.starter.jobs;

import java.time.Clock;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/// Removes the rows that each [RetentionPolicy] no longer keeps, in batches that are committed one
/// by one. Each policy is a scheduled task of its own, so one that fails is logged and repeated,
/// and stops no other.
public class Housekeeping implements SchedulingConfigurer {

    public static final int BATCH_MAX = 1_000;

    private final List<RetentionPolicyProvider> providers;
    private final JdbcClient jdbc;
    private final Clock clock;

    public Housekeeping(List<RetentionPolicyProvider> providers, JdbcClient jdbc, Clock clock) {
        this.providers = providers;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
        for (var provider : providers) {
            for (var policy : provider.retentionPolicies()) {
                // The first removal comes early, so that frequent restarts cannot put it off for
                // ever.
                var firstDelay = policy.interval().dividedBy(10);
                tasks.addFixedDelayTask(
                        new FixedDelayTask(() -> remove(policy), policy.interval(), firstDelay));
            }
        }
    }

    /// Removes the old rows of one bean now.
    public void tidy(RetentionPolicyProvider provider) {
        provider.retentionPolicies().forEach(this::remove);
    }

    private void remove(RetentionPolicy policy) {
        var before = clock.instant().minus(policy.keptFor());
        int removed;
        do {
            removed = policy.removal().remove(jdbc, before, BATCH_MAX);
        } while (removed == BATCH_MAX);
    }
}
