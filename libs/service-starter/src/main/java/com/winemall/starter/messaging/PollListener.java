package com.winemall.starter.messaging;

import com.winemall.contracts.Message;
import com.winemall.contracts.topic.Topic;
import java.util.List;

/// An idempotent consumer of one topic. The starter runs a Kafka consumer for each bean of this
/// type.
///
/// Delivery is at least once: after a failure the poll is redelivered, as a batch or record by
/// record. Every side effect therefore needs a deduplication key, and a duplicate message must get
/// the same replies as the original.
///
/// A listener must be thread-safe, because several consumers may call it for different partitions.
public interface PollListener<M extends Message> {

    Topic<M> topic();

    /// Returns the consumer name, which must be unique within the service. It is part of the
    /// consumer group and dead-letter topic names, so a renamed listener starts from the beginning
    /// of its topic.
    String name();

    default PollMode pollMode() {
        return PollMode.IMMEDIATE;
    }

    /// Whether this listener handles messages of this type. Others are skipped without being
    /// decoded.
    default boolean listensFor(Class<? extends Message> type) {
        return true;
    }

    /// Handles one poll inside a transaction. The messages it returns are sent after the commit and
    /// before the offsets are committed.
    ///
    /// After an exception each record is retried individually. A record that fails again is
    /// dead-lettered: at once for an [IllegalStateException] (a broken invariant), after a few
    /// retries for any other exception. During an outage of the database or of Kafka the whole poll
    /// is retried until the outage is over.
    List<Outgoing> onPoll(List<Received<M>> messages);
}
