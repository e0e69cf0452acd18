package com.winemall.starter.database.commit;

import org.springframework.context.SmartLifecycle;

/// A component that starts and stops its own [GroupCommit].
public interface CommitOwner extends SmartLifecycle {

    GroupCommit<?, ?> commits();

    @Override
    default void start() {
        commits().start();
    }

    @Override
    default void stop() {
        commits().stop();
    }

    @Override
    default boolean isRunning() {
        return commits().isRunning();
    }

    @Override
    default int getPhase() {
        return commits().getPhase();
    }
}
