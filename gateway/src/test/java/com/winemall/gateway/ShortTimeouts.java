package com.winemall.gateway;

import com.winemall.gateway.routing.ServiceTimeoutPolicy;
import com.winemall.gateway.routing.TimeoutProfile;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.annotation.Primary;

/// Shortens a timeout for the calls that are meant to exceed it. All other calls keep their usual
/// timeouts, so that a busy machine does not fail them.
@TestComponent
@Primary
class ShortTimeouts extends ServiceTimeoutPolicy {

    private static final Duration SHORT = Duration.ofMillis(300);

    private final Map<TimeoutProfile, Duration> shortened = new ConcurrentHashMap<>();

    @Override
    public Duration of(TimeoutProfile profile) {
        return shortened.getOrDefault(profile, profile.timeout());
    }

    @Override
    public Duration ofShortBody() {
        return shortened.isEmpty() ? super.ofShortBody() : SHORT;
    }

    /// Also shortens the time for the body of a short response.
    <T> T during(TimeoutProfile profile, Supplier<T> calls) {
        shortened.put(profile, SHORT);
        try {
            return calls.get();
        } finally {
            shortened.remove(profile);
        }
    }
}
