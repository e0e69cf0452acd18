package com.winemall.simulators.web;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;

/// How a simulator treats its callers.
///
/// @param delay the delay before every response, unless `down` or `throttle` is set
/// @param failureRate the share of requests that fail with 500 and have no effect
/// @param down whether every request fails with 503
/// @param throttle whether every request fails with 429
/// @param failNext the number of upcoming requests that fail with 500, regardless of the rate
/// @param chargeAtOnce whether the payment provider takes the money when a payment is confirmed,
///   instead of reserving it until it is captured
@ConfigurationProperties("behaviour")
@RecordBuilder
record BehaviourSettings(
        Duration delay,
        double failureRate,
        boolean down,
        boolean throttle,
        int failNext,
        boolean chargeAtOnce)
        implements BehaviourSettingsBuilder.With {

    private static final Duration DELAY_MAX = Duration.ofMinutes(5);

    BehaviourSettings {
        InvalidParameterException.unless(
                !delay.isNegative() && delay.compareTo(DELAY_MAX) <= 0,
                "delay",
                "must be from PT0S to " + DELAY_MAX);
        InvalidParameterException.unless(
                failureRate >= 0 && failureRate <= 1, "failureRate", "must be from 0 to 1");
        InvalidParameterException.unless(failNext >= 0, "failNext", "must not be negative");
    }

    BehaviourSettings afterOneRequest() {
        return failNext == 0 || down || throttle ? this : withFailNext(failNext - 1);
    }
}
