package com.winemall.gateway.routing;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreaker.State;
import io.github.resilience4j.circuitbreaker.CircuitBreaker.StateTransition;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.circuitbreaker.event.CircuitBreakerOnStateTransitionEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Logs when circuit breakers open and close, the one for Redis included. An outage is logged once,
/// although its breaker opens again after each trial call.
@Component
class CircuitBreakerLog {

    private static final Logger log = LoggerFactory.getLogger(CircuitBreakerLog.class);

    CircuitBreakerLog(CircuitBreakerRegistry breakers) {
        breakers.getAllCircuitBreakers().forEach(CircuitBreakerLog::subscribe);
        breakers.getEventPublisher().onEntryAdded(event -> subscribe(event.getAddedEntry()));
    }

    private static void subscribe(CircuitBreaker breaker) {
        breaker.getEventPublisher().onStateTransition(CircuitBreakerLog::log);
    }

    private static void log(CircuitBreakerOnStateTransitionEvent event) {
        var transition = event.getStateTransition();
        if (transition == StateTransition.CLOSED_TO_OPEN) {
            log.atWarn()
                    .addKeyValue("name", event.getCircuitBreakerName())
                    .log("circuit breaker opened");
        } else if (transition.getToState() == State.CLOSED) {
            log.atInfo()
                    .addKeyValue("name", event.getCircuitBreakerName())
                    .log("circuit breaker closed");
        }
    }
}
