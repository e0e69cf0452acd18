package com.winemall.orchestrator.saga.execution;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderClaimed;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.orchestrator.saga.Decider;
import com.winemall.orchestrator.saga.Decision;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.SagaMessage;
import com.winemall.orchestrator.saga.SagaMessage.EventReceived;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.execution.SagaRepository.Logged;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Handles a batch of messages in one transaction: locks their sagas, runs the [Decider] on each
/// message, and stores the results in one round trip.
///
/// Thread-safe: pessimistic row locks serialise changes to a saga, across instances too.
@Component
@Transactional
public class SagaHandler {

    private static final Logger log = LoggerFactory.getLogger(SagaHandler.class);

    private final SagaRepository sagas;
    private final Decider decider;
    private final SagaMetrics metrics;
    private final Clock clock;

    SagaHandler(SagaRepository sagas, Decider decider, SagaMetrics metrics, Clock clock) {
        this.sagas = sagas;
        this.decider = decider;
        this.metrics = metrics;
        this.clock = clock;
    }

    /// Applies the messages in order. The caller sends the resulting commands and outcomes.
    ///
    /// @return one decision for each message, in order; empty if the order has no saga
    /// @throws IllegalStateException if a message is impossible in its saga's state
    public List<Optional<Decision>> handle(List<? extends SagaMessage> messages) {
        var now = clock.instant();
        var orders = messages.stream().map(SagaMessage::orderId).collect(Collectors.toSet());
        Map<OrderId, Saga> current = new HashMap<>(sagas.lock(orders));
        Map<OrderId, Saga> started = new LinkedHashMap<>();
        Map<OrderId, Saga> changed = new LinkedHashMap<>();
        List<Logged> entries = new ArrayList<>();
        List<Optional<Decision>> decisions = new ArrayList<>(messages.size());
        for (var message : messages) {
            var orderId = message.orderId();
            var saga = current.get(orderId);
            var decided = decide(saga, message, now);
            decisions.add(decided);
            if (decided.isEmpty()) {
                continue;
            }
            var decision = decided.get();
            if (decision.changed()) {
                current.put(orderId, decision.saga());
                var target = saga == null || started.containsKey(orderId) ? started : changed;
                target.put(orderId, decision.saga());
                if (message instanceof EventReceived(OrderClaimed claim)) {
                    sagas.changeCustomer(claim);
                }
            }
            decision.log().forEach(entry -> entries.add(new Logged(orderId, entry)));
        }
        sagas.store(started.values(), changed.values(), entries, now);
        return decisions;
    }

    private Optional<Decision> decide(@Nullable Saga saga, SagaMessage message, Instant now) {
        Decision decision;
        if (saga != null) {
            decision = decider.decide(saga, message, now);
            metrics.record(saga, message, decision, now);
        } else if (message instanceof EventReceived(OrderPlaced order)) {
            decision = decider.start(order, now);
        } else {
            log.atInfo()
                    .addKeyValue("orderId", message.orderId())
                    .addKeyValue("messageType", message.name())
                    .log("no saga found for message");
            return Optional.empty();
        }
        var text =
                switch (decision.verdict()) {
                    case CHANGED -> "saga transition";
                    case DUPLICATE -> "duplicate message; resending commands and outcomes";
                    case RELAYED -> "message relayed";
                    case STALE -> "stale message ignored";
                    case REJECTED -> "operator request rejected";
                };
        log.atInfo()
                .addKeyValue("orderId", message.orderId())
                .addKeyValue("messageType", message.name())
                .addKeyValue("from", saga == null ? SagaState.ORDER_PENDING : saga.state())
                .addKeyValue("to", decision.saga().state())
                .log(text);
        return Optional.of(decision);
    }
}
