package com.winemall.starter.messaging.outbox;

import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.messaging.MessagesNotSentException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The polling publisher of the transactional outbox: sends messages left behind by a crash, an
/// outage or a [traffic spike][TrafficSpikeDetector], and measures the backlog.
class OutboxSweepJob implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(OutboxSweepJob.class);

    private final OutboxRepository outboxRepository;
    private final OutboxSender sender;
    private final OutboxLimits limits;

    private volatile OutboxRepository.Depth depth = new OutboxRepository.Depth(0, 0, Duration.ZERO);

    OutboxSweepJob(
            OutboxRepository outboxRepository,
            OutboxSender sender,
            OutboxLimits limits,
            MeterRegistry meters) {
        this.outboxRepository = outboxRepository;
        this.sender = sender;
        this.limits = limits;
        Gauge.builder("winemall.outbox.waiting", () -> depth.waiting())
                .description("committed messages that are not sent yet")
                .register(meters);
        Gauge.builder("winemall.outbox.parked", () -> depth.parked())
                .description("messages that are not tried any more and wait for an operator")
                .register(meters);
        Gauge.builder("winemall.outbox.oldest.age", () -> depth.oldestAge().toMillis() / 1000.0)
                .description("age of the oldest message that is not sent yet")
                .baseUnit("seconds")
                .register(meters);
    }

    @Override
    public String jobName() {
        return "outbox";
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public boolean isTransactional() {
        return false;
    }

    /// One more sweep follows when the table has become empty, and sets the gauges to zero.
    @Override
    public String dueCondition() {
        return depth.waiting() + depth.parked() > 0
                ? "true"
                : "(select min(id) from outbox) is not null";
    }

    @Override
    public int handleDue(int max) {
        sweep();
        return 0;
    }

    void sweep() {
        try {
            while (sender.sweep() == limits.batchMax()) {
                log.debug("outbox sweep continues with the next batch");
            }
        } catch (MessagesNotSentException e) {
            log.atWarn().setCause(e).log("outbox sweep failed; will be retried");
        }
        depth = outboxRepository.depth();
    }
}
