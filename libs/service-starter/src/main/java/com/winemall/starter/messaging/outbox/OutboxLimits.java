package com.winemall.starter.messaging.outbox;

import java.time.Duration;

/// Timeouts and size limits of the outbox. Tests use smaller values.
///
/// @param lease the row lease duration, which must exceed Kafka's `delivery.timeout.ms` or a slow
///   message would be sent twice
/// @param batchMax the maximum number of messages per batch
/// @param queueMax the capacity of the in-memory queue; further messages wait in the table
/// @param attemptsMax the number of attempts before a row is parked for an operator; enough for a
///   weekend-long broker outage
record OutboxLimits(Duration lease, int batchMax, int queueMax, int attemptsMax) {

    static final OutboxLimits DEFAULT =
            new OutboxLimits(Duration.ofSeconds(15), 500, 20_000, 100_000);
}
