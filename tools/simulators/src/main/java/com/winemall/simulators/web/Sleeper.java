package com.winemall.simulators.web;

import java.time.Duration;

/// Sleeps for the time that a simulated system needs. Tests record the delays instead.
@FunctionalInterface
public interface Sleeper {

    /// Returns earlier, with the thread's interrupted status set, if the simulator stops.
    void await(Duration delay);
}
