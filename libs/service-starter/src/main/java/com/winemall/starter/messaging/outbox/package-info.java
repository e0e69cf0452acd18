/// Transactional outbox, for messages that are not replies to a Kafka record. A message is stored
/// in the transaction that causes it, and sent after the commit. If the process crashes in between,
/// another instance sends it.
@NullMarked
package com.winemall.starter.messaging.outbox;

import org.jspecify.annotations.NullMarked;
