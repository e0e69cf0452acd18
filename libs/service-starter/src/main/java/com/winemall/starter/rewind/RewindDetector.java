package com.winemall.starter.rewind;

import com.winemall.starter.rewind.PublishedMarks.Published;
import com.winemall.starter.worker.Worker;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.TransactionException;

/// Commits a mark every second, and publishes it in Kafka for the instances that start later.
/// Publishing has a thread of its own, so that the marks go on while Kafka is down.
class RewindDetector extends Worker {

    private static final Logger log = LoggerFactory.getLogger(RewindDetector.class);

    private final Rewinds rewinds;
    private final RewindTables tables;
    private final PublishedMarks published;
    private final String service;
    private final Semaphore unpublished = new Semaphore(0);
    private volatile @Nullable UUID database;
    private volatile boolean isMarkingFailing;
    private volatile boolean isPublishingFailing;

    RewindDetector(
            Rewinds rewinds,
            RewindTables tables,
            PublishedMarks published,
            Environment environment) {
        super("marks");
        this.rewinds = rewinds;
        this.tables = tables;
        this.published = published;
        this.service = environment.getRequiredProperty("spring.application.name");
    }

    /// The service also starts while Kafka is down. The comparison is then made when Kafka is back.
    @Override
    public void start() {
        database = tables.identity();
        if (tables.hasMarks()) {
            rewinds.check();
            publish();
        } else {
            // A new database has nothing to lose, so its start does not wait for Kafka.
            rewinds.checkStart(null);
        }
        super.start();
    }

    @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
    void markOnTimer() {
        try {
            rewinds.check();
            isMarkingFailing = false;
            unpublished.release();
        } catch (DataAccessException | TransactionException e) {
            if (!isMarkingFailing) {
                log.atWarn().setCause(e).log("database mark not written; will be retried");
            }
            isMarkingFailing = true;
        }
    }

    @Override
    protected void work() throws InterruptedException {
        while (isRunning()) {
            unpublished.acquire();
            unpublished.drainPermits();
            publish();
        }
    }

    /// The mark in Kafka is replaced only after the database has been compared with it.
    private void publish() {
        var identity = Objects.requireNonNull(database);
        try {
            if (!rewinds.isStartChecked()) {
                rewinds.checkStart(
                        published
                                .read(service)
                                .filter(it -> it.database().equals(identity))
                                .map(Published::mark)
                                .orElse(null));
                tables.removeOldMarks();
            }
            published.write(
                    service,
                    new Published(
                            identity,
                            rewinds.lastCommitted(),
                            rewinds.open().isPresent(),
                            rewinds.lastNoticedAt().orElse(null)));
            isPublishingFailing = false;
        } catch (RuntimeException e) {
            if (!isPublishingFailing && !Thread.currentThread().isInterrupted()) {
                log.atWarn()
                        .setCause(e)
                        .log("database mark not published in Kafka; will be retried");
            }
            isPublishingFailing = true;
        }
    }

    @Override
    public void stop() {
        stopWithin(Duration.ZERO);
    }

    /// Starts before consumers, timers and the web server, so that none of them works on a rewound
    /// database without knowing it.
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }
}
