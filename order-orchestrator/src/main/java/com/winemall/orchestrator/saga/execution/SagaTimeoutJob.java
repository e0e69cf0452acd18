package com.winemall.orchestrator.saga.execution;

import static com.winemall.starter.messaging.outbox.SagaConsumer.COUPONS;
import static com.winemall.starter.messaging.outbox.SagaConsumer.EVENTS;
import static com.winemall.starter.messaging.outbox.SagaConsumer.REPLIES;
import static com.winemall.starter.messaging.outbox.SagaConsumer.STOCK;

import com.winemall.orchestrator.saga.SagaMessage.Timeout;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.messaging.outbox.Outbox;
import com.winemall.starter.messaging.outbox.ResendWatermark;
import com.winemall.starter.messaging.outbox.ResendWatermarkFactory;
import com.winemall.starter.messaging.outbox.SagaConsumer;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Fires the timeout of each saga once the [ResendWatermark] passes its [Saga#dueAt].
@Component
class SagaTimeoutJob implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(SagaTimeoutJob.class);

    /// The orchestrator's own consumers come first, because they send the commands.
    private static final List<SagaConsumer> ROUTE =
            List.of(EVENTS, REPLIES, STOCK, COUPONS, REPLIES);

    private final SagaRepository sagas;
    private final SagaHandler handler;
    private final Outbox outbox;
    private final ResendWatermark watermark;

    SagaTimeoutJob(
            SagaRepository sagas,
            SagaHandler handler,
            Outbox outbox,
            ResendWatermarkFactory watermarks) {
        this.sagas = sagas;
        this.handler = handler;
        this.outbox = outbox;
        this.watermark = watermarks.along(ROUTE);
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
        var due = sagas.lockDue(watermark.poll(), max);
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
