package com.winemall.gateway.overload;

import java.time.Duration;

/// The admission rate of the [WaitingRoom], in visitors per second.
///
/// A shop with spare capacity or a short backlog admits everyone. Otherwise it admits visitors as
/// fast as their pages finish loading, and slower as the backlog grows beyond its target. The
/// backlog therefore stays near the target, and keeps the processors busy on any hardware.
final class AdmissionRate {

    /// The minimum keeps the queue moving.
    static final double MIN = 5;

    static final double MAX = 2_000;

    /// Saturation shows only after its cause, so a faster increase would overshoot.
    private static final double DOUBLINGS_PER_SECOND_MAX = 3;

    /// Limits the decrease, so that a single slow sample costs little throughput.
    private static final double HALVINGS_PER_SECOND_MAX = 5;

    /// The samples expire during a long GC pause, which must not look like spare capacity.
    private static final double STEP_SECONDS_MAX = 0.25;

    private AdmissionRate() {}

    /// Returns the rate to aim for while the shop is saturated; zero or less admits the minimum.
    ///
    /// @param throughput the page loads that finish per second
    /// @param backlog the admitted work that waits, as a multiple of its target; at least 1
    static double whileSaturated(double throughput, double backlog) {
        return throughput * (2 - backlog);
    }

    /// Moves the rate towards the target.
    static double next(double rate, double target, Duration elapsed) {
        double seconds = Math.min(STEP_SECONDS_MAX, elapsed.toMillis() / 1000.0);
        double lowest = rate / Math.pow(2, HALVINGS_PER_SECOND_MAX * seconds);
        double highest = rate * Math.pow(2, DOUBLINGS_PER_SECOND_MAX * seconds);
        return Math.clamp(Math.clamp(target, lowest, highest), MIN, MAX);
    }
}
