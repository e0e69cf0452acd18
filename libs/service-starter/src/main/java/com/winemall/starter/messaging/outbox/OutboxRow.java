package com.winemall.starter.messaging.outbox;

import org.apache.kafka.clients.producer.ProducerRecord;

/// A stored message that is not sent yet.
record OutboxRow(long id, ProducerRecord<String, byte[]> message) {}
