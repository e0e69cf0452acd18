package com.winemall.local.command;

import com.winemall.embedded.RedisNotInstalledException;
import com.winemall.local.components.Component;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.Probe;
import com.winemall.local.components.ProcessCost;
import com.winemall.local.components.StartLog;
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

/// Starts components and waits until each is ready.
public final class ComponentStarter {

    /// More JVMs than cores would only slow each other down.
    private static final int CONCURRENCY = Math.max(2, Runtime.getRuntime().availableProcessors());

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final MallHome home;
    private final PrintWriter out;
    private final ExecutorService executor =
            Executors.newFixedThreadPool(CONCURRENCY, Thread.ofVirtual().factory());

    /// Read-locked while a component is being started.
    private final ReadWriteLock starts = new ReentrantReadWriteLock();

    private boolean cancelled;

    public ComponentStarter(MallHome home, PrintWriter out) {
        this.home = home;
        this.out = out;
    }

    /// Starts components in this order but gateways last, as many at once as the machine has cores,
    /// and returns when all are ready.
    ///
    /// @throws CommandFailedException if a port is taken, or a process exits or stalls
    public void start(List<Component> components) {
        begin(components).await();
    }

    /// Starts components as [#start] does, and returns at once.
    ///
    /// @throws CommandFailedException if a port is taken
    Started begin(List<Component> components) {
        requireFreePorts(components);
        long startedAt = System.nanoTime();
        // Checked before any component starts: services that share a process also start together,
        // so one
        // can become ready before its turn.
        var alreadyReady = components.stream().filter(Component::isReady).toList();
        Consumer<Component> start =
                component -> {
                    startOne(component);
                    if (!alreadyReady.contains(component)) {
                        double seconds = (System.nanoTime() - startedAt) / 1e9;
                        out.printf("  %-22s ready after %4.1f s%n", component.name(), seconds);
                        out.flush();
                    }
                };
        Map<Component, CompletableFuture<Void>> ready = new LinkedHashMap<>();
        components.stream()
                .filter(component -> !component.isGateway())
                .forEach(component ->
                        ready.put(
                                component,
                                CompletableFuture.runAsync(
                                        () -> start.accept(component), executor)));
        // Their failures are reported from their own entries.
        var others =
                CompletableFuture.allOf(ready.values().toArray(CompletableFuture<?>[]::new))
                        .exceptionally(_ -> null);
        components.stream()
                .filter(Component::isGateway)
                .forEach(component ->
                        ready.put(
                                component,
                                others.thenRunAsync(() -> start.accept(component), executor)));
        return new Started(ready);
    }

    /// Restarts running components with changed settings, and returns when all are ready.
    public void restart(List<Component> components) {
        components.parallelStream().forEach(Component::restart);
        start(components);
    }

    /// Starts none of the remaining components, so that those that run can be stopped.
    void cancel() {
        starts.writeLock().lock();
        try {
            cancelled = true;
        } finally {
            starts.writeLock().unlock();
        }
    }

    private void startOne(Component component) {
        long startedAt = System.nanoTime();
        var log = StartLog.fromNowOn(home.log(component.name()));
        launch(component);
        var progress = new Progress(cpuOf(component));
        var nextReport = REPORT_INTERVAL;
        while (!component.isReady()) {
            if (!component.isRunning()) {
                throw new CommandFailedException(
                        component.processName()
                                + " exited during startup; see "
                                + home.log(component.processName())
                                + log.explanation());
            }
            if (component.hasFailed()) {
                throw new CommandFailedException(
                        component.name()
                                + " failed to start; see "
                                + home.log(component.name())
                                + log.explanation());
            }
            var waited = Duration.ofNanos(System.nanoTime() - startedAt);
            if (waited.compareTo(nextReport) >= 0) {
                report(component, waited, progress);
                nextReport = waited.plus(REPORT_INTERVAL);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /// @throws CommandFailedException if the process stalls
    private void report(Component component, Duration waited, Progress progress) {
        var cpu = cpuOf(component);
        if (progress.isStalled(waited, cpu)) {
            throw new CommandFailedException(
                    "%s has made no progress for %d minutes; see %s"
                            .formatted(
                                    component.name(),
                                    Progress.STALL_TIMEOUT.toMinutes(),
                                    home.log(component.name())));
        }
        out.printf(
                "  %-22s still starting after %d s, with %d s of CPU time%n",
                component.name(), waited.toSeconds(), cpu.toSeconds());
        out.flush();
    }

    private static Duration cpuOf(Component component) {
        return component.process().map(ProcessCost::of).map(ProcessCost::cpu).orElse(Duration.ZERO);
    }

    /// Starts a component without waiting until it is ready.
    ///
    /// @throws CommandFailedException if it cannot be started, or after [#cancel]
    void launch(Component component) {
        starts.readLock().lock();
        try {
            if (cancelled) {
                throw new CommandFailedException(component.name() + " was not started");
            }
            component.start();
        } catch (RedisNotInstalledException e) {
            throw new CommandFailedException(Objects.requireNonNull(e.getMessage()));
        } catch (UncheckedIOException e) {
            throw new CommandFailedException(e.getMessage() + ": " + e.getCause());
        } finally {
            starts.readLock().unlock();
        }
    }

    /// @throws CommandFailedException if another process listens on the port of a component that
    ///   does not run
    static void requireFreePorts(List<Component> components) {
        List<String> problems = new ArrayList<>();
        for (var component : components.stream().filter(it -> !it.isRunning()).toList()) {
            for (int port : component.ports().stream().filter(it -> !Probe.isFree(it)).toList()) {
                boolean canMove = component.isGateway() && port == component.ports().getFirst();
                problems.add(
                        "Another process is using port %d, which %s needs. Stop it, or %s."
                                .formatted(
                                        port,
                                        component.name(),
                                        canMove
                                                ? "choose other ports with --port or --port-offset"
                                                : "restart the mall with down and up"));
            }
        }
        if (!problems.isEmpty()) {
            throw new CommandFailedException(String.join("\n", problems));
        }
    }

    /// Components that are being started.
    record Started(Map<Component, CompletableFuture<Void>> ready) {

        /// Returns when all are ready.
        void await() {
            await(List.copyOf(ready.keySet()));
        }

        /// Returns when these components are ready.
        ///
        /// @throws CommandFailedException that lists each process that exited, failed or stalled
        void await(List<Component> components) {
            var failures =
                    components.stream()
                            .map(this::failure)
                            .flatMap(Optional::stream)
                            .distinct()
                            .toList();
            if (!failures.isEmpty()) {
                throw new CommandFailedException(String.join("\n", failures));
            }
        }

        private Optional<String> failure(Component component) {
            try {
                Objects.requireNonNull(ready.get(component), component.name()).join();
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
