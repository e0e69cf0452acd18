package com.winemall.gateway.entries;

import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.stereotype.Component;

/// Entries in the order of their arrival. One thread sends them, one batch at a time: those that
/// arrive meanwhile form the next, and an entry that comes alone is sent at once.
@Component
class EntryQueue {

    private static final Logger log = LoggerFactory.getLogger(EntryQueue.class);

    private static final int BATCH_MAX = 150;
    private static final int WAITING_MAX = 20_000;

    /// After so many batches an entry goes alone, and order-service waits as long as it is worth
    /// it.
    private static final int ATTEMPTS_MAX = 3;

    private final BlockingQueue<Waiting> queue =
            new PriorityBlockingQueue<>(BATCH_MAX, Comparator.comparingLong(Waiting::place));
    private final AtomicLong places = new AtomicLong();
    private final Thread sender =
            Thread.ofPlatform().name("entries").daemon().unstarted(this::sendAll);
    private final EntryBatches batches;

    EntryQueue(EntryBatches batches, MeterRegistry meters) {
        this.batches = batches;
        Gauge.builder("winemall.entries.waiting", queue::size)
                .description("Entries to sale events that wait at the gateway for their turn")
                .register(meters);
    }

    /// @param entry empty if the request cannot be sent in a batch
    CompletableFuture<Outcome> add(ServerHttpRequest request, Optional<Entry> entry) {
        if (queue.size() >= WAITING_MAX) {
            return CompletableFuture.completedFuture(new Outcome.Unavailable());
        }
        var outcome = new CompletableFuture<Outcome>();
        queue.add(new Waiting(places.incrementAndGet(), request, entry, 1, outcome));
        return outcome;
    }

    @PostConstruct
    void start() {
        sender.start();
    }

    @PreDestroy
    void stop() {
        sender.interrupt();
    }

    private void sendAll() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                List<Waiting> batch = new ArrayList<>(List.of(queue.take()));
                queue.drainTo(batch, BATCH_MAX - 1);
                send(batch);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(List<Waiting> batch) {
        // Its client has gone.
        batch.removeIf(waiting -> waiting.outcome().isCancelled());
        long began = System.nanoTime();
        try {
            var outcomes = batches.send(batch).iterator();
            batch.forEach(waiting -> finish(waiting, outcomes.next()));
        } catch (RuntimeException | Error e) {
            // Behind a service that hangs, the others would each wait for a timeout of their own.
            if (System.nanoTime() - began >= batches.timeout().toNanos()) {
                queue.drainTo(batch);
            }
            if (!(e instanceof CallNotPermittedException)) {
                log.atWarn()
                        .addKeyValue("entries", batch.size())
                        .addKeyValue("reason", e.toString())
                        .log("no response to entries");
            }
            batch.forEach(waiting -> waiting.outcome().complete(new Outcome.Unavailable()));
        }
    }

    private void finish(Waiting waiting, Outcome outcome) {
        if (outcome instanceof Outcome.Again(var after) && waiting.attempt() < ATTEMPTS_MAX) {
            CompletableFuture.delayedExecutor(
                            after.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> queue.add(waiting.again()));
        } else {
            waiting.outcome().complete(outcome);
        }
    }

    /// @param attempt from 1
    record Waiting(
            long place,
            ServerHttpRequest request,
            Optional<Entry> entry,
            int attempt,
            CompletableFuture<Outcome> outcome) {

        Waiting again() {
            return new Waiting(place, request, entry, attempt + 1, outcome);
        }
    }
}
