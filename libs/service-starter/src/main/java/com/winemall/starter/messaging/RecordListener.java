package com.winemall.starter.messaging;

import java.util.List;
import org.springframework.kafka.listener.BatchMessageListener;

/// A listener for the raw records of a poll. If it throws, the poll is retried indefinitely.
public interface RecordListener extends BatchMessageListener<String, byte[]> {

    /// Returns the consumer name, which is unique within the service and part of the group ID.
    String name();

    List<String> topics();

    default PollMode pollMode() {
        return PollMode.IMMEDIATE;
    }
}
