package com.winemall.orchestrator.saga.execution;

import com.winemall.orchestrator.saga.Decider;
import com.winemall.orchestrator.saga.Decision;
import com.winemall.orchestrator.saga.SagaMessage.OperatorRequest;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Applies an operator's request to a saga.
@Component
@Transactional
public class OperatorHandler {

    private final SagaHandler handler;
    private final SagaQueryRepository queries;
    private final Decider decider;
    private final Outbox outbox;
    private final Clock clock;

    OperatorHandler(
            SagaHandler handler,
            SagaQueryRepository queries,
            Decider decider,
            Outbox outbox,
            Clock clock) {
        this.handler = handler;
        this.queries = queries;
        this.decider = decider;
        this.outbox = outbox;
        this.clock = clock;
    }

    /// @return whether the request was possible in the saga's state
    /// @throws SagaNotFoundException if there is no such saga
    public boolean handle(OperatorRequest request) {
        var decision =
                handler.handle(List.of(request))
                        .getFirst()
                        .orElseThrow(() -> new SagaNotFoundException(request.orderId()));
        outbox.add(decision.messages().stream().map(SagaOutgoing::of).toList());
        return decision.changed();
    }

    /// Performs a dry run of [#handle], which stores and sends nothing.
    ///
    /// @return empty if there is no such saga
    @Transactional(readOnly = true)
    public Optional<Decision> preview(OperatorRequest request) {
        return queries.find(request.orderId())
                .map(entry -> decider.decide(entry.saga(), request, clock.instant()));
    }
}
