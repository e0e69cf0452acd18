package com.winemall.starter.messaging.outbox;

import com.winemall.starter.Worker;
import com.winemall.starter.messaging.MessagePublisher;
import com.winemall.starter.messaging.MessagesNotSentException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The message relay of the transactional outbox. Rows that are committed while one batch is being
/// published form the next batch. Rows that were sent are deleted a little later, many at a time;
/// until then their lease keeps other instances from sending them again.
final class OutboxSender extends Worker {

    private static final Logger log = LoggerFactory.getLogger(OutboxSender.class);
    private static final long POLL_MILLIS = 200;

    /// Sent rows are deleted at this interval, or as soon as a poll of the queue returns nothing.
    private static final Duration DELETION_INTERVAL = Duration.ofSeconds(1);

    private final OutboxRepository outboxRepository;
    private final MessagePublisher publisher;
    private final OutboxLimits limits;
    private final TrafficSpikeDetector spikeDetector;
    private final BlockingQueue<OutboxRow> committed;
    private final BlockingQueue<Long> held;

    /// The IDs of the rows that are queued, being sent or waiting for their deletion.
    private final Set<Long> inFlight = ConcurrentHashMap.newKeySet();

    /// Used by the sender's thread only.
    private final List<OutboxRow> sentRows = new ArrayList<>();

    private long lastDeletion = System.nanoTime();

    OutboxSender(
            OutboxRepository outboxRepository,
            MessagePublisher publisher,
            OutboxLimits limits,
            TrafficSpikeDetector spikeDetector) {
        super("outbox");
        this.outboxRepository = outboxRepository;
        this.publisher = publisher;
        this.limits = limits;
        this.spikeDetector = spikeDetector;
        this.committed = new ArrayBlockingQueue<>(limits.queueMax());
        this.held = new ArrayBlockingQueue<>(limits.queueMax());
    }

    /// Enqueues rows whose transaction is committed. If the queue is full, a row stays in the table
    /// until its lease expires and [#sweep()] sends it.
    void offer(List<OutboxRow> rows) {
        for (var row : rows) {
            inFlight.add(row.id());
            if (!committed.offer(row)) {
                inFlight.remove(row.id());
            }
        }
    }

    /// Enqueues committed rows that wait for the end of a [traffic spike][TrafficSpikeDetector]. If
    /// the queue is full, a row waits until its lease expires.
    void hold(List<Long> rowIds) {
        rowIds.forEach(held::offer);
    }

    /// Sends rows whose lease has expired, after a crash, an outage or a [traffic
    /// spike][TrafficSpikeDetector]. Rows in flight keep their lease, so a slow sender causes no
    /// duplicates.
    ///
    /// @return how many rows were sent
    int sweep() {
        if (!spikeDetector.isActive() && !held.isEmpty()) {
            List<Long> ids = new ArrayList<>();
            held.drainTo(ids);
            outboxRepository.release(ids);
        }
        if (!inFlight.isEmpty()) {
            outboxRepository.renewLeases(List.copyOf(inFlight));
        }
        var rows = outboxRepository.leaseAbandoned(limits.batchMax());
        if (!rows.isEmpty()) {
            log.atInfo()
                    .addKeyValue("rows", rows.size())
                    .log("publishing transactional outbox backlog");
            send(rows, outboxRepository::delete);
        }
        return rows.size();
    }

    /// Starts before the consumers and the web server, and stops after them.
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    protected void work() throws InterruptedException {
        List<OutboxRow> batch = new ArrayList<>();
        while (isRunning() || !committed.isEmpty() || !sentRows.isEmpty()) {
            try {
                var first = committed.poll(isRunning() ? POLL_MILLIS : 0, TimeUnit.MILLISECONDS);
                if (first != null) {
                    batch.add(first);
                    committed.drainTo(batch, limits.batchMax() - batch.size());
                    send(batch, sentRows::addAll);
                }
                if (first == null || isTimeToDelete()) {
                    deleteSent();
                }
            } catch (RuntimeException e) {
                // The rows are still in the table, and a later sweep sends them.
                stopRenewing(batch);
                log.atWarn()
                        .addKeyValue("rows", batch.size())
                        .setCause(e)
                        .log("outbox publish failed; will retry");
                if (!isRunning()) {
                    return;
                }
            } finally {
                batch.clear();
            }
        }
    }

    private void stopRenewing(Collection<OutboxRow> rows) {
        rows.forEach(row -> inFlight.remove(row.id()));
    }

    private boolean isTimeToDelete() {
        return sentRows.size() >= limits.batchMax()
                || !isRunning()
                || System.nanoTime() - lastDeletion > DELETION_INTERVAL.toNanos();
    }

    private void deleteSent() {
        if (!sentRows.isEmpty()) {
            outboxRepository.delete(sentRows);
            stopRenewing(sentRows);
            sentRows.clear();
        }
        lastDeletion = System.nanoTime();
    }

    /// A row that cannot be sent does not delay the other rows, and does not cause them to be sent
    /// again.
    private void send(List<OutboxRow> rows, Consumer<List<OutboxRow>> whenSent) {
        var failures = publisher.sendEach(rows.stream().map(OutboxRow::message).toList());
        List<OutboxRow> sent = new ArrayList<>(rows.size());
        Map<OutboxRow, Throwable> unsent = new LinkedHashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            var failure = failures.get(i);
            if (failure.isEmpty()) {
                sent.add(rows.get(i));
            } else {
                unsent.put(rows.get(i), failure.get());
            }
        }
        if (!sent.isEmpty()) {
            whenSent.accept(sent);
        }
        if (!unsent.isEmpty()) {
            stopRenewing(unsent.keySet());
            outboxRepository.setErrors(unsent);
            throw new MessagesNotSentException(unsent.size(), unsent.values().iterator().next());
        }
    }
}
