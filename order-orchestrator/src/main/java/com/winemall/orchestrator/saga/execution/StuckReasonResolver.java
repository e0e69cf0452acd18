package com.winemall.orchestrator.saga.execution;

import com.winemall.contracts.OrderId;
import com.winemall.orchestrator.saga.Decider;
import com.winemall.orchestrator.saga.Direction;
import com.winemall.orchestrator.saga.Participant;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.Saga.Pending;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.SagaTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Explains to operators why a saga is stuck.
@Component
public class StuckReasonResolver {

    private static final int ALERT_AFTER_ATTEMPTS = 5;

    private final Decider decider;
    private final SagaTimes times;
    private final SagaMetrics metrics;
    private final ConsumerLag lag;

    StuckReasonResolver(Decider decider, SagaTimes times, SagaMetrics metrics, ConsumerLag lag) {
        this.decider = decider;
        this.times = times;
        this.metrics = metrics;
        this.lag = lag;
    }

    /// Returns the reason for each saga that is stuck. The other sagas are left out.
    public Map<OrderId, String> of(Collection<Saga> sagas, Instant now) {
        Map<Participant, Optional<String>> lagByParticipant = new HashMap<>();
        Map<OrderId, String> reasons = new HashMap<>();
        for (var saga : sagas) {
            var reason = reason(saga, now, lagByParticipant);
            if (reason != null) {
                reasons.put(saga.orderId(), reason);
            }
        }
        return reasons;
    }

    private @Nullable String reason(
            Saga saga, Instant now, Map<Participant, Optional<String>> lagByParticipant) {
        if (saga.paused()) {
            return "paused by an operator";
        }
        var paymentDueAt = saga.paymentDueAt();
        if (saga.state() == SagaState.ORDER_COMPLETED
                && paymentDueAt != null
                && now.isAfter(paymentDueAt.plus(times.margin()))) {
            return "order-service has not published whether the order was paid by " + paymentDueAt;
        }
        var pending = saga.pending();
        if (pending == null) {
            return null;
        }
        // A backorder may wait for days, so it only counts as stuck if product-service stops
        // replying.
        boolean isBackordered = saga.state() == SagaState.AWAIT_STOCK;
        boolean stuck =
                isBackordered
                        ? now.isAfter(pending.since().plus(times.backorderSilenceMax()))
                        : pending.attempts() > 1;
        return stuck ? noReply(saga, pending, isBackordered, now, lagByParticipant) : null;
    }

    private String noReply(
            Saga saga,
            Pending pending,
            boolean isBackordered,
            Instant now,
            Map<Participant, Optional<String>> lagByParticipant) {
        var step = decider.definitionOf(saga).step(pending.step());
        var command = SagaOutgoing.of(step.message(saga, pending.direction()));
        List<String> facts = new ArrayList<>();
        facts.add(
                "no reply from %s to %s%s for %d s"
                        .formatted(
                                step.participant(),
                                pending.direction() == Direction.FORWARD ? "" : "compensate ",
                                step.name(),
                                Duration.between(pending.since(), now).toSeconds()));
        if (!isBackordered) {
            facts.add("sent %d times".formatted(pending.attempts()));
            metrics.recentDurations(step.name(), pending.direction()).ifPresent(facts::add);
        }
        lagByParticipant
                .computeIfAbsent(
                        step.participant(), participant -> lag.of(participant, command.topic()))
                .ifPresent(facts::add);
        if (isBackordered || pending.attempts() >= ALERT_AFTER_ATTEMPTS) {
            facts.add("needs an operator");
        }
        return String.join("; ", facts);
    }
}
