package com.winemall.local.components;

import java.util.List;
import java.util.Optional;

/// One process of the mall.
public interface Component {

    String name();

    /// The ports on which it listens, beginning with the one for its clients.
    List<Integer> ports();

    /// The process, if it runs.
    Optional<ProcessHandle> process();

    /// Returns before the component is ready. Has no effect if it runs.
    void start();

    /// Whether it responds.
    boolean isReady();

    /// Whether it failed to start although its process still runs.
    default boolean hasFailed() {
        return false;
    }

    /// The state of a running component in one word.
    default String state() {
        return isReady() ? "ready" : "starting";
    }

    /// The name of its process and of the log with its last error.
    default String processName() {
        return name();
    }

    /// Restarts it with changed settings. Returns before it is ready.
    default void restart() {
        stop();
        start();
    }

    /// Stops it, and returns when it has ended.
    void stop();

    /// Kills it (SIGKILL).
    void kill();

    /// A gateway starts after the other components and stops before them, because it reports each
    /// service that it cannot reach.
    default boolean isGateway() {
        return name().startsWith(MallService.GATEWAY.id);
    }

    default boolean isRunning() {
        return process().isPresent();
    }
}
