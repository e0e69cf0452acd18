package com.winemall.local.command;

import com.winemall.embedded.RedisNotInstalledException;
import com.winemall.local.parts.MallHome;
import com.winemall.local.parts.Part;
import com.winemall.local.parts.Probe;
import com.winemall.local.parts.ProcessCost;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;

/// Starts parts and waits until each is ready.
public final class PartStarter {

    /// More JVMs than cores would only slow each other down.
    private static final int CONCURRENCY = Math.max(2, Runtime.getRuntime().availableProcessors());

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final MallHome home;
    private final PrintWriter out;
    private final ExecutorService executor =
            Executors.newFixedThreadPool(CONCURRENCY, Thread.ofVirtual().factory());

    /// Read-locked while a part is being started.
    private final ReadWriteLock starts = new ReentrantReadWriteLock();

    private boolean cancelled;

    public PartStarter(MallHome home, PrintWriter out) {
        this.home = home;
        this.out = out;
    }

    /// Starts parts in this order but gateways last, as many at once as the machine has cores, and
    /// returns when all are ready.
    ///
    /// @throws CommandFailedException if a port is taken, or a process exits or stalls
    public void start(List<Part> parts) {
        begin(parts).await();
    }

    /// Starts parts as [#start] does, and returns at once.
    ///
    /// @throws CommandFailedException if a port is taken
    Started begin(List<Part> parts) {
        requireFreePorts(parts);
        long startedAt = System.nanoTime();
        // Checked before any part starts: services that share a process also start together, so one
        // can become ready before its turn.
        var alreadyReady = parts.stream().filter(Part::isReady).toList();
        Consumer<Part> start =
                part -> {
                    startOne(part);
                    if (!alreadyReady.contains(part)) {
                        double seconds = (System.nanoTime() - startedAt) / 1e9;
                        out.printf("  %-22s ready after %4.1f s%n", part.name(), seconds);
                        out.flush();
                    }
                };
        Map<Part, CompletableFuture<Void>> ready = new LinkedHashMap<>();
        parts.stream()
                .filter(part -> !part.isGateway())
                .forEach(part ->
                        ready.put(
                                part, CompletableFuture.runAsync(() -> start.accept(part), executor)));
        // Their failures are reported from their own entries.
        var others =
                CompletableFuture.allOf(ready.values().toArray(CompletableFuture<?>[]::new))
                        .exceptionally(_ -> null);
        parts.stream()
                .filter(Part::isGateway)
                .forEach(part ->
                        ready.put(part, others.thenRunAsync(() -> start.accept(part), executor)));
        return new Started(ready);
    }

    /// Restarts running parts with changed settings, and returns when all are ready.
    public void restart(List<Part> parts) {
        parts.parallelStream().forEach(Part::restart);
        start(parts);
    }

    /// Starts none of the remaining parts, so that those that run can be stopped.
    void cancel() {
        starts.writeLock().lock();
        try {
            cancelled = true;
        } finally {
            starts.writeLock().unlock();
        }
    }

    private void startOne(Part part) {
        long startedAt = System.nanoTime();
        var log = StartLog.fromNowOn(home.log(part.name()));
        launch(part);
        var progress = new Progress(cpuOf(part));
        var nextReport = REPORT_INTERVAL;
        while (!part.isReady()) {
            if (!part.isRunning()) {
                throw new CommandFailedException(
                        part.processName()
                                + " exited during startup; see "
                                + home.log(part.processName())
                                + log.explanation());
            }
            if (part.hasFailed()) {
                throw new CommandFailedException(
                        part.name()
                                + " failed to start; see "
                                + home.log(part.name())
                                + log.explanation());
            }
            var waited = Duration.ofNanos(System.nanoTime() - startedAt);
            if (waited.compareTo(nextReport) >= 0) {
                report(part, waited, progress);
                nextReport = waited.plus(REPORT_INTERVAL);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /// @throws CommandFailedException if the process stalls
    private void report(Part part, Duration waited, Progress progress) {
        var cpu = cpuOf(part);
        if (progress.isStalled(waited, cpu)) {
            throw new CommandFailedException(
                    "%s has made no progress for %d minutes; see %s"
                            .formatted(
                                    part.name(),
                                    Progress.STALL_TIMEOUT.toMinutes(),
                                    home.log(part.name())));
        }
        out.printf(
                "  %-22s still starting after %d s, with %d s of CPU time%n",
                part.name(), waited.toSeconds(), cpu.toSeconds());
        out.flush();
    }

    private static Duration cpuOf(Part part) {
        return part.process().map(ProcessCost::of).map(ProcessCost::cpu).orElse(Duration.ZERO);
    }

    /// Starts a part without waiting until it is ready.
    ///
    /// @throws CommandFailedException if it cannot be started, or after [#cancel]
    void launch(Part part) {
        starts.readLock().lock();
        try {
            if (cancelled) {
                throw new CommandFailedException(part.name() + " was not started");
            }
            part.start();
        } catch (RedisNotInstalledException e) {
            throw new CommandFailedException(Objects.requireNonNull(e.getMessage()));
        } catch (UncheckedIOException e) {
            throw new CommandFailedException(e.getMessage() + ": " + e.getCause());
        } finally {
            starts.readLock().unlock();
        }
    }

    /// @throws CommandFailedException if another program listens on the port of a part that does
    ///   not run
    static void requireFreePorts(List<Part> parts) {
        List<String> problems = new ArrayList<>();
        for (var part : parts.stream().filter(it -> !it.isRunning()).toList()) {
            for (int port : part.ports().stream().filter(it -> !Probe.isFree(it)).toList()) {
                boolean canMove = part.isGateway() && port == part.ports().getFirst();
                problems.add(
                        "Another process is using port %d, which %s needs. Stop it%s."
                                .formatted(
                                        port,
                                        part.name(),
                                        canMove ? ", or choose another port with --port" : ""));
            }
        }
        if (!problems.isEmpty()) {
            throw new CommandFailedException(String.join("\n", problems));
        }
    }

    /// Parts that are being started.
    record Started(Map<Part, CompletableFuture<Void>> ready) {

        /// Returns when all are ready.
        void await() {
            await(List.copyOf(ready.keySet()));
        }

        /// Returns when these parts are ready.
        ///
        /// @throws CommandFailedException that lists each process that exited, failed or stalled
        void await(List<Part> parts) {
            var failures =
                    parts.stream().map(this::failure).flatMap(Optional::stream).distinct().toList();
            if (!failures.isEmpty()) {
                throw new CommandFailedException(String.join("\n", failures));
            }
        }

        private Optional<String> failure(Part part) {
            try {
                Objects.requireNonNull(ready.get(part), part.name()).join();
                return Optional.empty();
            } catch (CompletionException e) {
                if (e.getCause() instanceof CommandFailedException failure) {
                    return Optional.of(Objects.requireNonNull(failure.getMessage()));
                }
                throw e;
            }
        }
    }
}
