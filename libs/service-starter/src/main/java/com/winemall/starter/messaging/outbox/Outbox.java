package com.winemall.starter.messaging.outbox;

import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.starter.messaging.Outgoing;
import java.time.Duration;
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

    private final OutboxRepository outboxRepository;
    private final OutboxSender sender;
    private final TrafficSpikeDetector spikeDetector;

    Outbox(
            OutboxRepository outboxRepository,
            OutboxSender sender,
            TrafficSpikeDetector spikeDetector) {
        this.outboxRepository = outboxRepository;
        this.sender = sender;
        this.spikeDetector = spikeDetector;
    }

    /// Adds messages to the caller's transaction. They are sent right after its commit, and never
    /// if it rolls back.
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(List<Outgoing> messages) {
        if (messages.isEmpty()) {
            return;
        }
        var rows = outboxRepository.insert(messages);
        AfterCommit.run(() -> sender.offer(rows));
    }

    /// Adds one message; see [#add(List)].
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(Outgoing message) {
        add(List.of(message));
    }

    /// Adds a message that the sweep of any instance sends after the delay.
    ///
    /// @return the ID for [#cancel]
    @Transactional(propagation = Propagation.MANDATORY)
    public long addDelayed(Outgoing message, Duration delay) {
        return outboxRepository.insertHeld(List.of(message), delay).getFirst();
    }

    /// Removes a delayed message. It has no effect on one that was already sent.
    @Transactional(propagation = Propagation.MANDATORY)
    public void cancel(long id) {
        outboxRepository.delete(id);
    }

    /// Like [#add(List)], but during a [traffic spike][TrafficSpikeDetector] the messages stay in
    /// the table until it is over, for [TrafficSpikeDetector#DELAY_MAX] at most. Later messages
    /// about the same things may overtake them.
    @Transactional(propagation = Propagation.MANDATORY)
    public void addAfterSpike(List<Outgoing> messages) {
        if (spikeDetector.isActive() && !messages.isEmpty()) {
            var rowIds = outboxRepository.insertHeld(messages, TrafficSpikeDetector.DELAY_MAX);
            AfterCommit.run(() -> sender.hold(rowIds));
        } else {
            add(messages);
        }
    }
}
