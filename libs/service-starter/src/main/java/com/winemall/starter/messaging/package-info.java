/// Kafka producers and idempotent consumers. Each poll is one transaction, replies are sent between
/// the database commit and the offset commit, and poison messages go to a dead-letter topic.
@NullMarked
package com.winemall.starter.messaging;

import org.jspecify.annotations.NullMarked;
