package com.winemall.starter.notifications;

/// Receives the notifications of one channel, from this instance and others. One thread serves all
/// channels, so it must return quickly.
public interface NotificationListener {

    /// In lower case, with underscores: PostgreSQL folds other names.
    String channel();

    void received(String notice);

    /// Called after every connect: notifications sent before it were lost.
    default void resync() {}
}
