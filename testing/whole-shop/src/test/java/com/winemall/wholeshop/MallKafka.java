package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.eventually;
import static java.util.stream.Collectors.toMap;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Loses, copies and replays the records in the Kafka of the local mall.
final class MallKafka implements AutoCloseable {

    static final String ADDRESS = "127.0.0.1:19092";

    private static final Map<String, Object> BROKER = Map.of("bootstrap.servers", ADDRESS);

    private final Admin admin = Admin.create(BROKER);
    private final KafkaConsumer<String, byte[]> reader =
            new KafkaConsumer<>(BROKER, new StringDeserializer(), new ByteArrayDeserializer());

    /// The offset of the next record in each partition of each topic.
    Map<TopicPartition, Long> ends() {
        return offsets(OffsetSpec.latest());
    }

    private Map<TopicPartition, Long> offsets(OffsetSpec which) {
        var specs =
                reader.listTopics().values().stream()
                        .flatMap(List::stream)
                        .filter(it -> !it.topic().startsWith("__"))
                        .collect(
                                toMap(
                                        it -> new TopicPartition(it.topic(), it.partition()),
                                        _ -> which));
        return await(admin.listOffsets(specs).all()).entrySet().stream()
                .collect(toMap(Map.Entry::getKey, it -> it.getValue().offset()));
    }

    List<ConsumerRecord<String, byte[]>> recordsFrom(Map<TopicPartition, Long> start) {
        var ends = ends();
        reader.assign(start.keySet());
        start.forEach(reader::seek);
        List<ConsumerRecord<String, byte[]>> records = new ArrayList<>();
        while (start.keySet().stream().anyMatch(it -> reader.position(it) < ends.get(it))) {
            reader.poll(Duration.ofMillis(100)).forEach(records::add);
        }
        return records;
    }

    /// Appends the records to their topics once more, as a mirror does that starts again.
    void sendAgain(List<ConsumerRecord<String, byte[]>> records) {
        try (var producer =
                new KafkaProducer<>(BROKER, new StringSerializer(), new ByteArraySerializer())) {
            for (var it : records) {
                producer.send(
                        new ProducerRecord<>(
                                it.topic(),
                                it.partition(),
                                it.timestamp(),
                                it.key(),
                                it.value(),
                                it.headers()));
            }
        }
    }

    void deleteAllRecords() {
        var all =
                ends().entrySet().stream()
                        .collect(
                                toMap(
                                        Map.Entry::getKey,
                                        it -> RecordsToDelete.beforeOffset(it.getValue())));
        await(admin.deleteRecords(all).all());
    }

    /// Resets all consumers' offsets while they run. Offsets can be changed only in an empty group,
    /// so the members are removed first. They join again at their next heartbeat, and if that comes
    /// too soon, it is retried.
    void rewindTo(Map<TopicPartition, Long> start) {
        groups(group -> !committed(group).isEmpty()).parallelStream()
                .forEach(group ->
                        eventually()
                                .pollDelay(Duration.ZERO)
                                .ignoreExceptionsInstanceOf(IllegalStateException.class)
                                .untilAsserted(() -> {
                                    var offsets =
                                            committed(group).keySet().stream()
                                                    .collect(
                                                            toMap(
                                                                    it -> it,
                                                                    it ->
                                                                            new OffsetAndMetadata(
                                                                                    start.get(
                                                                                            it))));
                                    await(
                                            admin.removeMembersFromConsumerGroup(
                                                            group,
                                                            new RemoveMembersFromConsumerGroupOptions())
                                                    .all());
                                    await(admin.alterConsumerGroupOffsets(group, offsets).all());
                                }));
    }

    /// Waits until these groups have read everything, and no new record has come of that.
    void awaitRead(Predicate<String> filter) {
        eventually()
                .pollInSameThread()
                .until(() -> {
                    var ends = ends();
                    var starts = offsets(OffsetSpec.earliest());
                    return groups(filter).stream().allMatch(group -> hasRead(group, starts, ends))
                            && ends.equals(ends());
                });
    }

    /// A consumer commits no offset for a partition until it has read a record of it.
    private boolean hasRead(
            String group, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        var committed = committed(group);
        var assigned =
                await(admin.describeConsumerGroups(List.of(group)).all())
                        .get(group)
                        .members()
                        .stream()
                        .flatMap(member -> member.assignment().topicPartitions().stream());
        return Stream.concat(committed.keySet().stream(), assigned)
                .filter(it -> starts.get(it) < ends.get(it))
                .allMatch(it ->
                        committed.containsKey(it) && committed.get(it).offset() >= ends.get(it));
    }

    /// The groups named `database` have no consumer; their offsets store something else.
    private List<String> groups(Predicate<String> filter) {
        return await(admin.listGroups().all()).stream()
                .map(GroupListing::groupId)
                .filter(group -> !group.endsWith(".database"))
                .filter(filter)
                .toList();
    }

    private Map<TopicPartition, OffsetAndMetadata> committed(String group) {
        return await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
    }

    private static <T> T await(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException("Kafka has rejected the request", e);
        }
    }

    @Override
    public void close() {
        reader.close();
        admin.close();
    }
}
