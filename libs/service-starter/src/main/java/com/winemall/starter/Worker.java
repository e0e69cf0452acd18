package com.winemall.starter;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/// A component with its own thread. Stopping it waits until the current work is finished.
public abstract class Worker implements SmartLifecycle {

    private final String name;

    private volatile @Nullable Thread thread;
    private volatile boolean running;

    /// @param name of the thread
    protected Worker(String name) {
        this.name = name;
    }

    /// Returns soon after [#isRunning] has become false.
    protected abstract void work() throws InterruptedException;

    @Override
    public void start() {
        running = true;
        thread = Thread.ofPlatform().name(name).daemon().start(this::workOn);
    }

    @Override
    public void stop() {
        running = false;
        try {
            Objects.requireNonNull(thread).join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Stops the worker, and interrupts its thread if it has not finished within the timeout.
    ///
    /// @return whether the work was finished in time
    protected final boolean stopWithin(Duration timeout) {
        running = false;
        var working = Objects.requireNonNull(thread);
        try {
            if (working.join(timeout)) {
                return true;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        working.interrupt();
        return false;
    }

    @Override
    public final boolean isRunning() {
        return running;
    }

    private void workOn() {
        try {
            work();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
