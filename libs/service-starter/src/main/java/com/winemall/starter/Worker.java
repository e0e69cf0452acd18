package com.winemall.starter;

import com.winemall.settings.installation.Watchdog;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/// A background worker with a dedicated thread. Shutdown is graceful: it waits for the work in
/// progress.
public abstract class Worker implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(Worker.class);

    private final String name;

    private volatile @Nullable Thread thread;
    private volatile boolean running;

    private final Object takeLock = new Object();
    private boolean isTaking;

    /// @param name the thread name
    protected Worker(String name) {
        this.name = name;
    }

    /// Returns soon after [#isRunning] has become false. It must survive outages, because an
    /// uncaught exception ends the process (see [Watchdog]).
    protected abstract void work() throws InterruptedException;

    /// Waits for the next item without a timeout, so that an idle worker uses no CPU time. Only the
    /// worker's own thread may call this.
    ///
    /// @return null if the worker is being stopped and the queue is empty
    protected final <T> @Nullable T take(BlockingQueue<T> queue) {
        synchronized (takeLock) {
            if (!running) {
                return queue.poll();
            }
            isTaking = true;
        }
        try {
            return queue.take();
        } catch (InterruptedException _) {
            return queue.poll();
        } finally {
            synchronized (takeLock) {
                isTaking = false;
                // An interrupt that came together with an item must not disturb the work on it.
                var _ = Thread.interrupted();
            }
        }
    }

    @Override
    public void start() {
        running = true;
        thread =
                Thread.ofPlatform()
                        .name(name)
                        .daemon()
                        .uncaughtExceptionHandler(this::onDeath)
                        .start(this::workOn);
    }

    @Override
    public void stop() {
        requestStop();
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
        requestStop();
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

    private void requestStop() {
        synchronized (takeLock) {
            running = false;
            if (isTaking) {
                Objects.requireNonNull(thread).interrupt();
            }
        }
    }

    private void onDeath(Thread dead, Throwable cause) {
        if (running) {
            Watchdog.onThreadDeath(dead, cause);
        } else {
            log.atWarn()
                    .addKeyValue("thread", name)
                    .setCause(cause)
                    .log("worker failed while stopping");
        }
    }

    private void workOn() {
        try {
            work();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
