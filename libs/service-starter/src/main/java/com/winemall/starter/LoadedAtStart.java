package com.winemall.starter;

import org.springframework.context.SmartLifecycle;

/// A component that reads its state before the web server takes requests. A constructor cannot do
/// that, because start caches are recorded without a database (ADR 9).
public abstract class LoadedAtStart implements SmartLifecycle {

    private volatile boolean isRunning;

    /// An exception ends the start of the service.
    protected abstract void load();

    @Override
    public void start() {
        load();
        isRunning = true;
    }

    @Override
    public void stop() {
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return 0;
    }
}
