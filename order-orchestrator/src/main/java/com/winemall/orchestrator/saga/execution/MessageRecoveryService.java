package com.winemall.orchestrator.saga.execution;

import com.winemall.audit.order.RepublishedEvent;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.orchestrator.saga.Decider;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.execution.SagaRepository.Logged;
import com.winemall.starter.messaging.outbox.Outbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Recovers lost messages that neither the saga nor order-service retries automatically.
@Component
@Transactional
public class MessageRecoveryService {

    private final SagaRepository sagas;
    private final SagaQueryRepository queries;
    private final Decider decider;
    private final Outbox outbox;

    MessageRecoveryService(
            SagaRepository sagas, SagaQueryRepository queries, Decider decider, Outbox outbox) {
        this.sagas = sagas;
        this.queries = queries;
        this.decider = decider;
        this.outbox = outbox;
    }

    /// Returns the saga's last outcome if it makes the order payable or cancels it.
    public Optional<OrderOutcome> outcomeWithEmail(OrderId order) {
        return queries.find(order)
                .map(SagaQueryRepository.Entry::saga)
                .filter(saga -> saga.state() != SagaState.ORDER_PAID)
                .flatMap(saga ->
                        decider.definitionOf(saga)
                                .milestone(saga.state())
                                .map(it -> it.outcome().apply(saga)));
    }

    public void publish(OrderOutcome outcome) {
        outbox.add(SagaOutgoing.of(outcome));
    }

    /// Backfills events missing from the saga log. Events cannot be matched individually, so if the
    /// log has too few of a type, the newest are assumed missing. A claim also changes the saga's
    /// customer, who may read the timeline.
    ///
    /// @param events all events that order-service can republish, oldest first
    public void completeTimeline(OrderId order, List<RepublishedEvent> events) {
        var saga = sagas.lock(Set.of(order)).get(order);
        if (saga == null) {
            return;
        }
        List<Class<?>> logged = new ArrayList<>();
        for (var entry : queries.log(order)) {
            if (entry.message() != null) {
                logged.add(entry.message().getClass());
            }
        }
        List<Logged> missing = new ArrayList<>();
        for (var republished : events) {
            var event = republished.event();
            if (event instanceof OrderEvent.OrderClaimed claim) {
                sagas.changeCustomer(claim);
            }
            if (!logged.remove(event.getClass())) {
                missing.add(new Logged(order, LogEntry.republished(saga, event, republished.at())));
            }
        }
        sagas.appendLog(missing);
    }
}
