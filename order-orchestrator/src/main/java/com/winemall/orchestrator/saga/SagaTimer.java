package com.winemall.orchestrator.saga;

import com.winemall.orchestrator.saga.SagaMessage.Timeout;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Handles sagas whose [Saga#dueAt] has passed.
@Component
class SagaTimer implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(SagaTimer.class);

    private final Sagas sagas;
    private final SagaHandler handler;
    private final Outbox outbox;
    private final Clock clock;

    SagaTimer(Sagas sagas, SagaHandler handler, Outbox outbox, Clock clock) {
        this.sagas = sagas;
        this.handler = handler;
        this.outbox = outbox;
        this.clock = clock;
    }

    @Override
    public String jobName() {
        return "sagas";
    }

    @Override
    public String dueCondition() {
        return "(select min(due_at) from saga) <= :now";
    }

    @Override
    public int handleDue(int max) {
        var due = sagas.lockDue(clock.instant(), max);
        if (!due.isEmpty()) {
            log.atWarn().addKeyValue("sagas", due.size()).log("sagas timed out");
            outbox.add(
                    handler.handle(due.stream().map(Timeout::new).toList()).stream()
                            .flatMap(Optional::stream)
                            .flatMap(decision -> decision.messages().stream())
                            .map(SagaOutgoing::of)
                            .toList());
        }
        return due.size();
    }
}
