package com.winemall.local.components;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/// Ends processes.
final class ProcessTermination {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private ProcessTermination() {}

    /// Kills the process if it does not end within the timeout.
    static void await(ProcessHandle process, Duration timeout) {
        if (!hasEnded(process, ProcessTermination::isRunning, timeout)) {
            kill(process);
        }
    }

    /// Waits until the process is in no list any more: PostgreSQL does not start as long as a
    /// killed one is in it.
    static void kill(ProcessHandle process) {
        process.destroyForcibly();
        if (!hasEnded(process, ProcessHandle::isAlive, Duration.ofSeconds(10))) {
            throw new IllegalStateException("process " + process.pid() + " could not be stopped");
        }
    }

    /// Whether the process ends within the timeout. `ProcessHandle.onExit` notices late that a
    /// process of another `./mall` has ended.
    private static boolean hasEnded(
            ProcessHandle process, Predicate<ProcessHandle> isRunning, Duration timeout) {
        long startedAt = System.nanoTime();
        while (isRunning.test(process)) {
            if (System.nanoTime() - startedAt > timeout.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return true;
    }

    /// An ended process is alive until its parent has read its result, which some machines do only
    /// every few seconds. It has no command any more.
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }
}
