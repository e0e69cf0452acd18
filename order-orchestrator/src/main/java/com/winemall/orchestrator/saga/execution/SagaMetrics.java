package com.winemall.orchestrator.saga.execution;

import com.winemall.contracts.CancelReason;
import com.winemall.orchestrator.saga.Decision;
import com.winemall.orchestrator.saga.Direction;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.SagaMessage;
import com.winemall.orchestrator.saga.SagaState;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Records step latencies and saga outcomes.
@Component
class SagaMetrics {

    private final MeterRegistry meters;
    private final Counter staleReplies;

    SagaMetrics(MeterRegistry meters) {
        this.meters = meters;
        this.staleReplies = meters.counter("winemall.saga.stale.replies");
        // An alert on an increase misses a counter that first appears with the value 1.
        ended(SagaState.ORDER_PAID, null);
        for (var reason : CancelReason.values()) {
            ended(SagaState.ORDER_CANCELED, reason);
        }
    }

    void record(Saga before, SagaMessage message, Decision decision, Instant now) {
        boolean isReply = message instanceof SagaMessage.ReplyReceived;
        if (isReply && decision.verdict() == Decision.Verdict.STALE) {
            staleReplies.increment();
        }
        if (!decision.changed()) {
            return;
        }
        var pending = before.pending();
        if (isReply && pending != null) {
            timer(pending.step(), pending.direction())
                    .record(Duration.between(pending.since(), now));
        }
        var after = decision.saga();
        if (after.state() != before.state() && after.isEnded()) {
            ended(after.state(), after.cancelReason()).increment();
        }
    }

    /// Recent durations of a step in this process, for operators; empty if there were none.
    Optional<String> recentDurations(String step, Direction direction) {
        var snapshot = timer(step, direction).takeSnapshot();
        var percentiles = snapshot.percentileValues();
        return snapshot.count() == 0
                ? Optional.empty()
                : Optional.of(
                        "median %.0f ms, 99 %% within %.0f ms"
                                .formatted(
                                        percentiles[0].value(TimeUnit.MILLISECONDS),
                                        percentiles[1].value(TimeUnit.MILLISECONDS)));
    }

    private Counter ended(SagaState state, @Nullable CancelReason reason) {
        return meters.counter(
                "winemall.saga.ended",
                "state",
                state.name(),
                "reason",
                reason == null ? "none" : reason.name());
    }

    private Timer timer(String step, Direction direction) {
        return Timer.builder("winemall.saga.step")
                .description("from the first command to the reply")
                .tag("step", step)
                .tag("direction", direction.name())
                .publishPercentiles(0.5, 0.99)
                .percentilePrecision(2)
                .distributionStatisticExpiry(Duration.ofDays(1))
                .register(meters);
    }
}
