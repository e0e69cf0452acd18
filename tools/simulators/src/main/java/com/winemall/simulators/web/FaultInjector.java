package com.winemall.simulators.web;

import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Delays, fails or rejects requests as the settings say, to try out retries, circuit breakers and
/// timeouts of the callers.
@Component
public class FaultInjector {

    private final Sleeper sleeper;
    private BehaviourSettings settings;

    FaultInjector(BehaviourSettings settings, Sleeper sleeper) {
        this.settings = settings;
        this.sleeper = sleeper;
    }

    /// Called for each request before it has any effect.
    ///
    /// @throws SimulatedFailureException if the request has to fail
    public void apply() {
        var current = next();
        if (current.down()) {
            throw new SimulatedFailureException(HttpStatus.SERVICE_UNAVAILABLE);
        }
        if (current.throttle()) {
            throw new SimulatedFailureException(HttpStatus.TOO_MANY_REQUESTS);
        }
        sleeper.await(current.delay());
        if (current.failNext() > 0
                || ThreadLocalRandom.current().nextDouble() < current.failureRate()) {
            throw new SimulatedFailureException(HttpStatus.INTERNAL_SERVER_ERROR);
        }
    }

    public boolean chargesAtOnce() {
        return settings().chargeAtOnce();
    }

    synchronized BehaviourSettings settings() {
        return settings;
    }

    synchronized BehaviourSettings change(UnaryOperator<BehaviourSettings> change) {
        settings = change.apply(settings);
        return settings;
    }

    /// The settings for one request, which uses up one of `failNext`.
    private synchronized BehaviourSettings next() {
        var current = settings;
        settings = current.afterOneRequest();
        return current;
    }
}
