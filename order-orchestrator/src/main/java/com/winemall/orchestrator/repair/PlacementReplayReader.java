package com.winemall.orchestrator.repair;

import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.messaging.MalformedMessageException;
import com.winemall.starter.messaging.MessageCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.stereotype.Component;

/// Replays the `OrderPlaced` events that the saga consumer has already handled, without joining its
/// consumer group or moving its offsets.
@Component
class PlacementReplayReader {

    private static final String GROUP = "order-orchestrator.saga-events";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final KafkaAdmin kafka;
    private final MessageCodec codec;

    PlacementReplayReader(KafkaAdmin kafka, MessageCodec codec) {
        this.kafka = kafka;
        this.codec = codec;
    }

    /// @param batches the callback that receives this period's events, one poll at a time
    /// @throws org.apache.kafka.common.KafkaException if Kafka is unavailable
    void read(Instant from, Instant until, Consumer<List<OrderPlaced>> batches) {
        Map<String, Object> settings = new HashMap<>(kafka.getConfigurationProperties());
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, GROUP);
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, Math.toIntExact(TIMEOUT.toMillis()));
        // A fetch at the end of one partition would delay the first one from the next.
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 10);
        try (var consumer =
                new KafkaConsumer<>(
                        settings, new StringDeserializer(), new ByteArrayDeserializer())) {
            for (var each : consumer.partitionsFor(Topics.ORDER_EVENTS.name())) {
                read(
                        consumer,
                        new TopicPartition(each.topic(), each.partition()),
                        from,
                        until,
                        batches);
            }
        }
    }

    private void read(
            KafkaConsumer<String, byte[]> consumer,
            TopicPartition partition,
            Instant from,
            Instant until,
            Consumer<List<OrderPlaced>> batches) {
        var first = consumer.offsetsForTimes(Map.of(partition, from.toEpochMilli())).get(partition);
        var handled = consumer.committed(Set.of(partition)).get(partition);
        if (first == null || handled == null) {
            return;
        }
        var later =
                consumer.offsetsForTimes(Map.of(partition, until.toEpochMilli())).get(partition);
        long last =
                later == null
                        ? consumer.endOffsets(Set.of(partition)).values().iterator().next()
                        : later.offset();
        long end = Math.min(handled.offset(), last);
        consumer.assign(Set.of(partition));
        consumer.seek(partition, first.offset());
        while (consumer.position(partition) < end) {
            var records = consumer.poll(TIMEOUT).records(partition);
            if (records.isEmpty() && consumer.position(partition) < end) {
                throw new TimeoutException("no records from " + partition);
            }
            batches.accept(
                    records.stream()
                            .filter(it -> it.offset() < end)
                            .flatMap(this::placementIn)
                            .toList());
        }
    }

    private Stream<OrderPlaced> placementIn(ConsumerRecord<String, byte[]> raw) {
        try {
            return codec.decode(Topics.ORDER_EVENTS, raw).message() instanceof OrderPlaced placed
                    ? Stream.of(placed)
                    : Stream.empty();
        } catch (MalformedMessageException _) {
            // The saga consumer has dead-lettered it.
            return Stream.empty();
        }
    }
}
