package com.winemall.starter;

import org.springframework.context.SmartLifecycle;

/// A component that loads its state before the web server accepts requests. A constructor cannot do
/// that, because startup caches are recorded without a database (ADR 9).
public abstract class LoadedAtStart implements SmartLifecycle {

    private volatile boolean isRunning;

    /// Loads the state. An exception aborts startup.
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
