package com.winemall.starter.messaging.outbox;

import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.starter.messaging.Outgoing;
import java.util.List;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// The transactional outbox: stores messages in the same transaction as the change that causes
/// them, and publishes them at least once. Use it for every message except a Kafka listener's
/// replies, which the listener reproduces on redelivery.
///
/// This class is thread-safe. Every method requires an active transaction, and throws Spring's
/// `IllegalTransactionStateException` without one.
public class Outbox {

    private final OutboxRepository table;
    private final OutboxSender sender;
    private final RushDetector rush;

    Outbox(OutboxRepository table, OutboxSender sender, RushDetector rush) {
        this.table = table;
        this.sender = sender;
        this.rush = rush;
    }

    /// Adds messages to the caller's transaction. They are sent right after its commit, and never
    /// if it rolls back.
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(List<Outgoing> messages) {
        if (messages.isEmpty()) {
            return;
        }
        var rows = table.insert(messages);
        AfterCommit.run(() -> sender.offer(rows));
    }

    /// Adds one message; see [#add(List)].
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(Outgoing message) {
        add(List.of(message));
    }

    /// Like [#add(List)], but during a [traffic spike][RushDetector] the messages stay in the table until it
    /// is over, for [RushDetector#DELAY_MAX] at most. Later messages about the same things may
    /// overtake them.
    @Transactional(propagation = Propagation.MANDATORY)
    public void addAfterRush(List<Outgoing> messages) {
        if (rush.isOn() && !messages.isEmpty()) {
            var rowIds = table.insertHeld(messages, RushDetector.DELAY_MAX);
            AfterCommit.run(() -> sender.hold(rowIds));
        } else {
            add(messages);
        }
    }
}
