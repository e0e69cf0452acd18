package com.winemall.starter.database.dataloss;

import com.winemall.starter.Worker;
import com.winemall.starter.database.dataloss.HeartbeatTopicClient.Published;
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

/// Commits a heartbeat every second, and publishes it in Kafka for the instances that start later.
/// Publishing has a thread of its own, so that the heartbeats go on while Kafka is down.
class DataLossDetector extends Worker {

    private static final Logger log = LoggerFactory.getLogger(DataLossDetector.class);

    private final DataLossService dataLosses;
    private final DataLossRepository dataLossRepository;
    private final HeartbeatTopicClient heartbeatTopicClient;
    private final String service;
    private final Semaphore unpublished = new Semaphore(0);
    private volatile @Nullable UUID database;
    private volatile boolean isWritingFailing;
    private volatile boolean isPublishingFailing;

    DataLossDetector(
            DataLossService dataLosses,
            DataLossRepository dataLossRepository,
            HeartbeatTopicClient heartbeatTopicClient,
            Environment environment) {
        super("heartbeats");
        this.dataLosses = dataLosses;
        this.dataLossRepository = dataLossRepository;
        this.heartbeatTopicClient = heartbeatTopicClient;
        this.service = environment.getRequiredProperty("spring.application.name");
    }

    /// The service also starts while Kafka is down. The comparison is then made when Kafka is back.
    @Override
    public void start() {
        database = dataLossRepository.identity();
        if (dataLossRepository.hasHeartbeats()) {
            dataLosses.check();
            publish();
        } else {
            // A new database has nothing to lose, so its start does not wait for Kafka.
            dataLosses.checkStart(null);
        }
        super.start();
    }

    @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
    void beatOnSchedule() {
        try {
            dataLosses.check();
            isWritingFailing = false;
            unpublished.release();
        } catch (DataAccessException | TransactionException e) {
            if (!isWritingFailing) {
                log.atWarn().setCause(e).log("database heartbeat not written; will be retried");
            }
            isWritingFailing = true;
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

    /// The heartbeat in Kafka is replaced only after the database has been compared with it.
    private void publish() {
        var identity = Objects.requireNonNull(database);
        try {
            if (!dataLosses.isStartChecked()) {
                dataLosses.checkStart(
                        heartbeatTopicClient
                                .read(service)
                                .filter(it -> it.database().equals(identity))
                                .map(Published::heartbeat)
                                .orElse(null));
                dataLossRepository.removeOldHeartbeats();
            }
            heartbeatTopicClient.write(
                    service,
                    new Published(
                            identity,
                            dataLosses.lastCommitted(),
                            dataLosses.open().isPresent(),
                            dataLosses.lastNoticedAt().orElse(null)));
            isPublishingFailing = false;
        } catch (RuntimeException e) {
            if (!isPublishingFailing && !Thread.currentThread().isInterrupted()) {
                log.atWarn()
                        .setCause(e)
                        .log("database heartbeat not published in Kafka; will be retried");
            }
            isPublishingFailing = true;
        }
    }

    @Override
    public void stop() {
        stopWithin(Duration.ZERO);
    }

    /// Starts before consumers, scheduled tasks and the web server, so that none of them works on a
    /// database without knowing about its data loss.
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }
}
