package com.winemall.starter.messaging;

import io.micrometer.tracing.Span;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.springframework.kafka.core.KafkaOperations;

/// Publishes messages to Kafka and blocks until all in-sync replicas acknowledge them. This class
/// is thread-safe.
public final class MessagePublisher {

    private final KafkaOperations<String, byte[]> kafka;
    private final MessageCodec codec;
    private final MessageTracing tracing;
    private final Clock clock;

    /// Counts the replaced producers, so that senders which fail together replace only one.
    private final AtomicInteger generation = new AtomicInteger();

    private volatile boolean wasAnyAcknowledged;

    public MessagePublisher(
            KafkaOperations<String, byte[]> kafka,
            MessageCodec codec,
            MessageTracing tracing,
            Clock clock) {
        this.kafka = kafka;
        this.codec = codec;
        this.tracing = tracing;
        this.clock = clock;
    }

    /// @throws MessagesNotSentException if the broker did not acknowledge all of them in time
    public void sendAndAwait(List<Outgoing> messages) {
        var now = clock.instant();
        sendRecords(messages.stream().map(message -> codec.encode(message, now)).toList());
    }

    /// Sends encoded records.
    ///
    /// @throws MessagesNotSentException if the broker did not acknowledge all of them in time
    public void sendRecords(List<ProducerRecord<String, byte[]>> records) {
        sendEach(records).stream()
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(failure -> {
                    throw new MessagesNotSentException(records.size(), failure);
                });
    }

    /// Sends encoded records. One that fails does not keep the others from being sent.
    ///
    /// @return for each record, in the same order, the failure, or empty if it is acknowledged
    public List<Optional<Throwable>> sendEach(List<ProducerRecord<String, byte[]>> records) {
        if (records.isEmpty()) {
            // A flush would wait for the records of other threads.
            return List.of();
        }
        int usedGeneration = generation.get();
        List<CompletableFuture<?>> acks = new ArrayList<>(records.size());
        List<Span> spans = new ArrayList<>(records.size());
        Map<String, Throwable> unreachable = new HashMap<>();
        for (var record : records) {
            spans.add(tracing.sending(record));
            var earlierFailure = unreachable.get(record.topic());
            acks.add(
                    earlierFailure == null
                            ? send(record, unreachable)
                            : CompletableFuture.failedFuture(earlierFailure));
        }
        var failures = awaitAcks(acks);
        for (int i = 0; i < spans.size(); i++) {
            var span = spans.get(i);
            failures.get(i).ifPresent(span::error);
            span.end();
        }
        if (!wasAnyAcknowledged) {
            keepOrReplaceProducer(usedGeneration, failures);
        }
        return failures;
    }

    /// An idempotent producer requests its ID only once. If authentication fails at that moment, it
    /// never recovers, and may report nothing but timeouts. So a producer is kept only once a
    /// record is acknowledged.
    private void keepOrReplaceProducer(int usedGeneration, List<Optional<Throwable>> failures) {
        if (failures.stream().anyMatch(Optional::isEmpty)) {
            wasAnyAcknowledged = true;
        } else if (generation.compareAndSet(usedGeneration, usedGeneration + 1)) {
            kafka.getProducerFactory().reset();
        }
    }

    private List<Optional<Throwable>> awaitAcks(List<CompletableFuture<?>> acks) {
        try {
            // Without a flush, the producer would wait for `linger.ms`.
            kafka.flush();
        } catch (KafkaException | org.springframework.kafka.KafkaException e) {
            return acks.stream().map(_ -> Optional.<Throwable>of(e)).toList();
        }
        return acks.stream()
                .map(it -> it.handle((_, failure) -> Optional.ofNullable(failure)).join())
                .toList();
    }

    /// @param unreachable the set that collects the topics whose broker cannot be reached. Further
    ///   records for them fail at once, so that each topic costs only one timeout.
    private CompletableFuture<?> send(
            ProducerRecord<String, byte[]> record, Map<String, Throwable> unreachable) {
        try {
            return kafka.send(record);
        } catch (KafkaException | org.springframework.kafka.KafkaException e) {
            if (!MessagesNotSentException.isPermanent(e)) {
                unreachable.put(record.topic(), e);
            }
            return CompletableFuture.failedFuture(e);
        } catch (IllegalStateException e) {
            // Another sender has just replaced the producer. This must not cause a dead letter.
            return CompletableFuture.failedFuture(e);
        }
    }
}
