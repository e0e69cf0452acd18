package com.winemall.local.command;

import java.time.Duration;

/// Distinguishes a component that starts slowly on a busy machine from a stalled one, by the CPU
/// time it uses. A JVM that only waits for another component uses a little, too.
final class Progress {

    static final Duration STALL_TIMEOUT = Duration.ofMinutes(3);

    /// Counts as progress. An idle component takes longer than [#STALL_TIMEOUT] for it.
    private static final Duration STEP = Duration.ofSeconds(15);

    private Duration lastAt = Duration.ZERO;
    private Duration lastCpu;

    /// @param cpu the CPU time that the process had already used
    Progress(Duration cpu) {
        this.lastCpu = cpu;
    }

    /// @param waited the time since the start
    /// @param cpu the CPU time that the process has used so far
    boolean isStalled(Duration waited, Duration cpu) {
        if (cpu.minus(lastCpu).compareTo(STEP) >= 0) {
            lastAt = waited;
            lastCpu = cpu;
        }
        return waited.minus(lastAt).compareTo(STALL_TIMEOUT) > 0;
    }
}
