package com.winemall.gateway;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/// The number of responses that the gateway has timed with these labels.
record RequestCount(MeterRegistry meters, int status, boolean backpressure) {

    long get() {
        return meters
                .find("http.server.requests")
                .tag("status", Integer.toString(status))
                .tag("backpressure", Boolean.toString(backpressure))
                .timers()
                .stream()
                .mapToLong(Timer::count)
                .sum();
    }
}
