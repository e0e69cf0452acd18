package com.winemall.gateway.overload;

import java.time.Duration;

/// Delay-based congestion control for the [WaitingRoom], in visitors per second.
///
/// The rate grows additively up to a ceiling, which halves with each unit of congestion. Because
/// the ceiling is exponential, the loop reacts equally fast on any hardware, and settles at the
/// shop's capacity with a short standing queue that keeps the processors busy.
final class AdmissionRate {

    /// The minimum keeps the queue moving, and a small shop on a busy machine out of it.
    static final double MIN = 5;

    static final double MAX = 2_000;

    /// A delay shows about a second after its cause, so a faster increase would overshoot.
    private static final double INCREASE_PER_SECOND = 100;

    /// Limits the decrease, so that a single slow sample costs little throughput.
    private static final double HALVINGS_PER_SECOND_MAX = 5;

    /// The samples expire during a long GC pause, which must not look like spare capacity.
    private static final double STEP_SECONDS_MAX = 0.25;

    private AdmissionRate() {}

    /// @param congestion the value of [LoadMonitor#congestion]
    static double next(double rate, double congestion, Duration elapsed) {
        double seconds = Math.min(STEP_SECONDS_MAX, elapsed.toMillis() / 1000.0);
        double ceiling = MAX / Math.pow(2, congestion);
        double lowest = rate / Math.pow(2, HALVINGS_PER_SECOND_MAX * seconds);
        return Math.max(MIN, Math.clamp(ceiling, lowest, rate + INCREASE_PER_SECOND * seconds));
    }
}
