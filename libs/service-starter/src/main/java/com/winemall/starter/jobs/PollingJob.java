package com.winemall.starter.jobs;

import java.time.Duration;

/// A job that polls a table for due rows, using it as a work queue. The starter calls each bean of
/// this type at its interval while its [#dueCondition] holds: one batch is one transaction, and a
/// full batch is followed by the next at once. A batch that fails is rolled back, logged, and
/// retried at the next interval.
public interface PollingJob {

    /// The name of this job. Logs have it as `job`, and metrics as `name`.
    String jobName();

    /// Returns an SQL condition that is true whenever [#handleDue] has work. It may also be true
    /// without work, which costs an empty run. Null counts as false, and `:now` is the time of the
    /// service's clock.
    ///
    /// The condition is checked several times a second. On a table that grows, write `(select
    /// min(due_at) from saga) <= :now`, which reads one entry of an index. With `exists`,
    /// PostgreSQL may expect an early match, and scan the whole table.
    String dueCondition();

    /// Locks and handles rows that are due, in the current transaction. With `for update skip
    /// locked` any number of instances share the work.
    ///
    /// @return how many rows were handled
    int handleDue(int max);

    default int batchMax() {
        return 500;
    }

    /// A job that returns false is called outside a transaction, and commits its work itself.
    default boolean isTransactional() {
        return true;
    }

    /// The time from the end of one run to the start of the next.
    default Duration interval() {
        return Duration.ofMillis(250);
    }
}
