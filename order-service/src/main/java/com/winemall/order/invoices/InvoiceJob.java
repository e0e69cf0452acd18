package com.winemall.order.invoices;

import com.winemall.order.orders.changes.ChangeNumberRepository;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.Worker;
import com.winemall.starter.jobs.GaugePoller;
import com.winemall.starter.messaging.outbox.TrafficSpikeDetector;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Polls the changes of orders, and issues their documents when the load is low. A payment or a
/// parcel does nothing for it, and never waits for it.
///
/// It has a thread of its own, because rendering would block the carrier of a virtual thread, and
/// with it the requests of customers. It makes no query until invoices are first turned on.
@Component
class InvoiceJob extends Worker {

    private static final Logger log = LoggerFactory.getLogger(InvoiceJob.class);
    private static final int CHANGES_AT_ONCE = 1_000;

    /// After invoices were turned off, the orders that have one still get their credit notes.
    private static final Duration INTERVAL_WHILE_OFF = Duration.ofMinutes(1);

    private final Semaphore stopping = new Semaphore(0);
    private final LowLoadDetector lowLoad = new LowLoadDetector();
    private final InvoiceIssuer issuer;
    private final InvoiceStateReader states;
    private final InvoiceTaskRepository tasks;
    private final ChangeNumberRepository changes;
    private final TrafficSpikeDetector spikeDetector;
    private final CurrentSettings settings;
    private final TransactionOperations transaction;
    private final Clock clock;
    private volatile Instant caughtUpAt;
    private boolean isFailing;

    InvoiceJob(
            InvoiceIssuer issuer,
            InvoiceStateReader states,
            InvoiceTaskRepository tasks,
            ChangeNumberRepository changes,
            TrafficSpikeDetector spikeDetector,
            CurrentSettings settings,
            TransactionOperations transaction,
            Clock clock,
            GaugePoller gauges,
            MeterRegistry meters) {
        super("invoices");
        this.issuer = issuer;
        this.states = states;
        this.tasks = tasks;
        this.changes = changes;
        this.spikeDetector = spikeDetector;
        this.settings = settings;
        this.transaction = transaction;
        this.clock = clock;
        this.caughtUpAt = clock.instant();
        gauges.count(
                "winemall.invoices.failing",
                "orders whose invoice or credit note could not be issued",
                () -> wasEverOn() ? tasks.countFailing() : 0);
        TimeGauge.builder(
                        "winemall.invoices.delay",
                        () -> clock.millis() - caughtUpAt.toEpochMilli(),
                        TimeUnit.MILLISECONDS)
                .description("time since all documents that were due had been issued or tried")
                .register(meters);
    }

    @Override
    protected void work() throws InterruptedException {
        stopping.drainPermits();
        while (isRunning() && !stopping.tryAcquire(1, TimeUnit.SECONDS)) {
            if (!wasEverOn()) {
                caughtUpAt = clock.instant();
            } else if (settings.get().invoices().enabled()
                    || clock.instant().isAfter(caughtUpAt.plus(INTERVAL_WHILE_OFF))) {
                runOnce();
            }
        }
    }

    @Override
    public void stop() {
        stopping.release();
        super.stop();
    }

    private boolean wasEverOn() {
        return settings.get().invoices().firstEnabledAt().isPresent();
    }

    private void runOnce() {
        try {
            if (catchUp()) {
                caughtUpAt = clock.instant();
            }
            isFailing = false;
        } catch (RuntimeException e) {
            if (!isFailing) {
                log.atWarn().setCause(e).log("invoices not issued; will be retried");
            }
            isFailing = true;
        }
    }

    /// @return whether nothing is left to do
    private boolean catchUp() {
        while (isRunning()
                && lowLoad.isAt(clock.instant(), changes.last(), spikeDetector.isActive())) {
            var task = tasks.claimNext(clock.instant()).orElse(null);
            if (task == null && !transaction.execute(_ -> readChanges())) {
                return true;
            }
            if (task != null && !attempt(task)) {
                // Releases the claim, or the next run would find nothing due and report no delay.
                tasks.add(List.of(task.orderId()), clock.instant());
                return false;
            }
        }
        return false;
    }

    /// Turns the changes of paid orders into tasks.
    ///
    /// @return whether there were any changes
    private boolean readChanges() {
        var read =
                tasks.lockCursor().map(it -> changes.after(it, CHANGES_AT_ONCE)).orElse(List.of());
        if (read.isEmpty()) {
            return false;
        }
        var changed =
                read.stream()
                        .map(ChangeNumberRepository.Change::orderId)
                        .collect(Collectors.toSet());
        tasks.add(states.bookedSums(changed, settings.get().invoices()).keySet(), clock.instant());
        tasks.moveCursor(read.getLast().number());
        return true;
    }

    /// An order that fails waits for its next attempt, and the others go on.
    private boolean attempt(InvoiceTaskRepository.Task task) {
        try {
            return issuer.handle(task);
        } catch (RuntimeException | LinkageError e) {
            // The libraries of the renderer are loaded with the first document.
            log.atWarn()
                    .addKeyValue("orderId", task.orderId())
                    .setCause(e)
                    .log("document not issued; will be retried");
            var cause = NestedExceptionUtils.getMostSpecificCause(e);
            tasks.fail(
                    task,
                    Objects.requireNonNullElse(cause.getMessage(), cause.toString()),
                    clock.instant());
            return true;
        }
    }
}
