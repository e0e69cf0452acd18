package com.winemall.local.components;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A service in the process of all services. Stopping or killing it stops or kills all of them, and
/// starting it starts all.
///
/// @param all the process
record ServiceInOneProcess(String name, List<Integer> ports, AllInOneProcess all)
        implements Component {

    @Override
    public Optional<ProcessHandle> process() {
        return all.process().process();
    }

    @Override
    public String processName() {
        return all.process().name();
    }

    /// A service that failed to start is tried again at once, with its current settings.
    @Override
    public void start() {
        if (hasFailed()) {
            restart();
        } else {
            all.start();
        }
    }

    @Override
    public void restart() {
        if (isRunning()) {
            all.restart(name);
        } else {
            all.start();
        }
    }

    @Override
    public boolean isReady() {
        return state().equals("ready");
    }

    @Override
    public boolean hasFailed() {
        return state().equals("failed");
    }

    @Override
    public String state() {
        return isRunning() ? all.state(name).toLowerCase(Locale.ROOT).replace('_', ' ') : "stopped";
    }

    @Override
    public void stop() {
        all.process().stop();
    }

    @Override
    public void kill() {
        all.process().kill();
    }
}
