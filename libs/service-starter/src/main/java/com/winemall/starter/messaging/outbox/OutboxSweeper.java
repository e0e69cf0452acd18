package com.winemall.starter.messaging.outbox;

import com.winemall.starter.messaging.MessagesNotSent;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/// Sends messages that a crash, an outage or a [RushDetector] left in the outbox, and measures how
/// many wait.
class OutboxSweeper {

    private static final Logger log = LoggerFactory.getLogger(OutboxSweeper.class);

    private final OutboxTable table;
    private final OutboxSender sender;
    private final OutboxLimits limits;

    private volatile OutboxTable.Depth depth = new OutboxTable.Depth(0, 0, Duration.ZERO);

    OutboxSweeper(
            OutboxTable table, OutboxSender sender, OutboxLimits limits, MeterRegistry meters) {
        this.table = table;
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

    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
    void sweep() {
        try {
            while (sender.sweep() == limits.batchMax()) {
                log.debug("outbox sweep continues with the next batch");
            }
        } catch (MessagesNotSent e) {
            log.atWarn().setCause(e).log("outbox sweep failed; will be retried");
        }
        depth = table.depth();
    }
}
