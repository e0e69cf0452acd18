package com.winemall.orchestrator.saga;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Saga timeouts and retry backoff. Only `winemall.saga.margin` is configurable.
///
/// @param budget the time budget for all steps, added to the stock hold
/// @param margin the gap between the payment deadline and the hold's expiry, which allows for clock
///   skew and for committing the stock
/// @param replyTimeout the initial retry delay, doubled on each attempt (exponential backoff)
/// @param replyTimeoutMax the maximum retry delay
/// @param backorderReplyTimeoutMax the maximum retry delay for a backorder
@ConfigurationProperties("winemall.saga")
public record SagaTimes(
        Duration budget,
        Duration margin,
        Duration replyTimeout,
        Duration replyTimeoutMax,
        Duration backorderReplyTimeoutMax) {

    @ConstructorBinding
    public SagaTimes(@DefaultValue("15s") Duration margin) {
        this(
                Duration.ofMinutes(1),
                margin,
                Duration.ofSeconds(5),
                Duration.ofMinutes(1),
                Duration.ofMinutes(10));
    }

    /// How long product-service has to hold the stock.
    Duration holdFor(Duration paymentWindow) {
        return paymentWindow.plus(budget).plus(margin);
    }

    /// The longest time between the payment deadline of a completed order and its [Saga#dueAt].
    public Duration publishedAfterDeadlineMax() {
        return holdFor(Duration.ZERO).plus(margin);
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
