package com.winemall.starter.messaging.outbox;

import java.time.Duration;

/// Times and sizes of the outbox. Tests use smaller ones.
///
/// @param lease how long a row belongs to the process that took it. Longer than Kafka's
///   `delivery.timeout.ms`: otherwise a slow message would be sent twice
/// @param batchMax most messages sent together
/// @param queueMax most committed messages waiting in memory; further ones wait in the table
/// @param attemptsMax after so many attempts a row is parked until an operator looks at it; enough
///   for an outage of the broker over a weekend
record OutboxLimits(Duration lease, int batchMax, int queueMax, int attemptsMax) {

    static final OutboxLimits DEFAULT =
            new OutboxLimits(Duration.ofSeconds(15), 500, 20_000, 100_000);
}
