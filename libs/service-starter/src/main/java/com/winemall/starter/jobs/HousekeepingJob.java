package com.winemall.starter.jobs;

import java.time.Clock;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/// Purges the expired rows of each [RetentionPolicy], one transaction per batch. Each policy is a
/// separate scheduled task, so a failure is logged and retried without affecting the others.
public class HousekeepingJob implements SchedulingConfigurer {

    public static final int BATCH_MAX = 1_000;

    private final List<RetentionPolicyProvider> providers;
    private final JdbcClient jdbc;
    private final Clock clock;

    public HousekeepingJob(List<RetentionPolicyProvider> providers, JdbcClient jdbc, Clock clock) {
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
    public void purge(RetentionPolicyProvider provider) {
        provider.retentionPolicies().forEach(this::remove);
    }

    private void remove(RetentionPolicy policy) {
        var before = clock.instant().minus(policy.retention());
        int removed;
        do {
            removed = policy.removal().remove(jdbc, before, BATCH_MAX);
        } while (removed == BATCH_MAX);
    }
}
