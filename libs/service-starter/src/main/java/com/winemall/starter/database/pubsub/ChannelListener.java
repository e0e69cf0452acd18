package com.winemall.starter.database.pubsub;

/// Receives the notifications of one channel, from this instance and others. One thread serves all
/// channels, so it must return quickly.
public interface ChannelListener {

    /// Returns the channel's name. It must be in lower case, with underscores, because PostgreSQL
    /// converts the name in `listen` to lower case.
    String channel();

    void received(String payload);

    /// Called when notifications may have been lost: after every connect, and after an instance has
    /// died or has dropped some.
    default void resync() {}
}
