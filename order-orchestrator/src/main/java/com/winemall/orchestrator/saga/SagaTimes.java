package com.winemall.orchestrator.saga;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Saga timeouts and retry backoff. Only `winemall.saga.margin` is configurable.
///
/// @param margin how long after the payment deadline the saga waits for order-service, before it
///   counts as stuck and republishes its outcome
/// @param replyTimeout the initial retry delay, doubled on each attempt (exponential backoff)
/// @param replyTimeoutMax the maximum retry delay
/// @param backorderReplyTimeoutMax the maximum retry delay for a backorder
@ConfigurationProperties("winemall.saga")
public record SagaTimes(
        Duration margin,
        Duration replyTimeout,
        Duration replyTimeoutMax,
        Duration backorderReplyTimeoutMax) {

    @ConstructorBinding
    public SagaTimes(@DefaultValue("15s") Duration margin) {
        this(margin, Duration.ofSeconds(5), Duration.ofMinutes(1), Duration.ofMinutes(10));
    }

    /// The longest time until the [Saga#dueAt] of a completed order whose payment deadline has
    /// passed.
    public Duration publishedAfterDeadlineMax() {
        return margin.plus(replyTimeoutMax);
    }

    /// After this time without a reply, a backorder counts as stuck.
    public Duration backorderSilenceMax() {
        return backorderReplyTimeoutMax.plus(replyTimeoutMax);
    }

    Duration replyTimeout(int attempts, boolean isBackordered) {
        var max = isBackordered ? backorderReplyTimeoutMax : replyTimeoutMax;
        int doublings = Math.min(Math.max(attempts - 1, 0), 20);
        var timeout = replyTimeout.multipliedBy(1L << doublings);
        return timeout.compareTo(max) < 0 ? timeout : max;
    }
}
