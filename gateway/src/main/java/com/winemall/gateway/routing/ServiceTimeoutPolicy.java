package com.winemall.gateway.routing;

import java.time.Duration;
import org.springframework.stereotype.Component;

/// Supplies upstream timeouts. Tests replace this bean to shorten individual ones.
@Component
public class ServiceTimeoutPolicy {

    private static final Duration SHORT_BODY = Duration.ofSeconds(5);

    public Duration of(TimeoutProfile profile) {
        return profile.timeout();
    }

    /// How long the body of a short response may take after its headers.
    public Duration ofShortBody() {
        return SHORT_BODY;
    }
}
