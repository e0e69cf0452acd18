package com.winemall.local.scale;

import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/// Publishes backlogs to Kafka, and observes their consumer groups.
final class BrokerClient implements AutoCloseable {

    private final Admin admin;

    /// Buffers a whole backlog until the flush, so that even the first poll is full.
    private final KafkaProducer<String, String> producer;

    BrokerClient(Ports ports) {
        var servers = ports.hostAndPort(Port.KAFKA);
        this.admin = Admin.create(Map.of("bootstrap.servers", servers));
        this.producer =
                new KafkaProducer<>(
                        Map.of(
                                "bootstrap.servers",
                                servers,
                                "linger.ms",
                                60_000,
                                "batch.size",
                                4 << 20,
                                "max.request.size",
                                64 << 20,
                                "buffer.memory",
                                256 << 20,
                                "compression.type",
                                "lz4"),
                        new StringSerializer(),
                        new StringSerializer());
    }

    int partitions(Input input) {
        return producer.partitionsFor(input.topic()).size();
    }

    /// Buffers a message for each order.
    ///
    /// @return a task that publishes them, and waits until the group has committed their offsets
    Runnable prepare(Input input, Backlog backlog) {
        var sends = backlog.map(order -> producer.send(input.recordOf(order)));
        return () -> {
            producer.flush();
            Map<TopicPartition, Long> last = new HashMap<>();
            sends.stream()
                    .map(BrokerClient::get)
                    .forEach(sent ->
                            last.put(
                                    new TopicPartition(sent.topic(), sent.partition()),
                                    sent.offset()));
            Polling.until(input.group() + " has no lag", () -> hasConsumed(input.group(), last));
        };
    }

    /// Waits until the group has finished rebalancing to this number of instances.
    void awaitStable(Input input, int instances) {
        var name = input.group();
        Polling.until(
                name + " exists",
                () ->
                        get(admin.listGroups().all()).stream()
                                .anyMatch(it -> it.groupId().equals(name)));
        Polling.until(
                name + " is stable",
                () ->
                        get(admin.describeConsumerGroups(List.of(name)).all()).values().stream()
                                .allMatch(group -> isStable(group, instances, partitions(input))));
    }

    /// Between the two rounds of a cooperative rebalance, a stable group has unassigned partitions.
    private static boolean isStable(ConsumerGroupDescription group, int instances, int partitions) {
        int assigned =
                group.members().stream()
                        .mapToInt(it -> it.assignment().topicPartitions().size())
                        .sum();
        long joined =
                group.members().stream()
                        .map(it -> it.groupInstanceId().orElseThrow().split("\\.", 2)[0])
                        .distinct()
                        .count();
        return group.groupState() == GroupState.STABLE
                && assigned == partitions
                && joined == instances;
    }

    private boolean hasConsumed(String group, Map<TopicPartition, Long> last) {
        var committed = get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        return last.entrySet().stream()
                .allMatch(it -> {
                    var next = committed.get(it.getKey());
                    return next != null && next.offset() > it.getValue();
                });
    }

    private static <T> T get(Future<T> response) {
        try {
            return response.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("A Kafka request failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Override
    public void close() {
        producer.close();
        admin.close();
    }
}
