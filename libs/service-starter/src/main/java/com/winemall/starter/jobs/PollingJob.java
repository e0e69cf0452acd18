package com.winemall.starter.jobs;

import java.time.Duration;

/// A job that polls a table, and handles the rows that are due. The starter calls each bean of this
/// type at its interval: one batch is one transaction, and a full batch is followed by the next at
/// once. A batch that fails is rolled back, logged, and tried again at the next interval.
public interface PollingJob {

    /// The name of this job. Logs and metrics have it as `timer`.
    String jobName();

    /// Locks and handles rows that are due, in the transaction under way. With `for update skip
    /// locked` any number of instances share the work.
    ///
    /// @return how many rows were handled
    int handleDue(int max);

    default int batchMax() {
        return 500;
    }

    /// The time from the end of one run to the start of the next. A job that has found nothing for
    /// a while runs at most once a second, until it finds a row again.
    default Duration interval() {
        return Duration.ofMillis(250);
    }
}
