package com.winemall.simulators.web;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;

/// How a simulator treats its callers.
///
/// @param delay before every answer, except while `down` or `throttle` is set
/// @param failureRate share of requests that are answered 500 and have no effect
/// @param down answers every request with 503
/// @param throttle answers every request with 429
/// @param failNext number of next requests that are answered 500, whatever the rate
/// @param chargeAtOnce whether the payment provider takes the money when a payment is confirmed,
///   instead of reserving it until it is captured
@ConfigurationProperties("behaviour")
record BehaviourSettings(
        Duration delay,
        double failureRate,
        boolean down,
        boolean throttle,
        int failNext,
        boolean chargeAtOnce) {

    private static final Duration DELAY_MAX = Duration.ofMinutes(5);

    BehaviourSettings {
        InvalidParameter.unless(
                !delay.isNegative() && delay.compareTo(DELAY_MAX) <= 0,
                "delay",
                "must be from PT0S to " + DELAY_MAX);
        InvalidParameter.unless(
                failureRate >= 0 && failureRate <= 1, "failureRate", "must be from 0 to 1");
        InvalidParameter.unless(failNext >= 0, "failNext", "must not be negative");
    }

    BehaviourSettings afterOneRequest() {
        return failNext == 0 || down || throttle
                ? this
                : new BehaviourSettings(
                        delay, failureRate, false, false, failNext - 1, chargeAtOnce);
    }
}
