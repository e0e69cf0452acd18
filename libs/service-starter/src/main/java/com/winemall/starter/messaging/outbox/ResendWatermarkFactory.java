package com.winemall.starter.messaging.outbox;

import com.winemall.starter.messaging.outbox.ResendWatermark.Backlog;
import com.winemall.starter.messaging.outbox.ResendWatermark.Hop;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.kafka.core.KafkaAdmin;

/// Creates [ResendWatermark]s that read this service's outbox and the offsets in Kafka.
public final class ResendWatermarkFactory implements DisposableBean {

    private static final Logger log = LoggerFactory.getLogger(ResendWatermarkFactory.class);

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final Backlog NONE = () -> true;

    private final OutboxRepository outbox;
    private final KafkaAdmin kafka;
    private final Clock clock;
    private final Set<SagaConsumer> denied = ConcurrentHashMap.newKeySet();
    private @Nullable Admin admin;
    private boolean isClosed;

    ResendWatermarkFactory(OutboxRepository outbox, KafkaAdmin kafka, Clock clock) {
        this.outbox = outbox;
        this.kafka = kafka;
        this.clock = clock;
    }

    /// @param consumers the consumer groups, in the order in which a message and its reply reach
    ///   them
    public ResendWatermark along(List<SagaConsumer> consumers) {
        var topics = consumers.stream().map(SagaConsumer::topic).toList();
        List<Hop> route = new ArrayList<>();
        route.add(() -> {
            var now = clock.instant();
            return () -> !outbox.hasWaiting(topics, now);
        });
        consumers.forEach(consumer -> route.add(() -> backlogOf(consumer)));
        return new ResendWatermark(route, Thread::startVirtualThread, clock);
    }

    /// A group without members is down and not slow. It does not hold the watermark back, so its
    /// sagas are reported as stuck without delay.
    private Backlog backlogOf(SagaConsumer consumer) {
        try {
            if (!hasMembers(consumer)) {
                return NONE;
            }
            var ends = endOffsets(consumer.topic());
            return () -> hasCommitted(consumer, ends) || !hasMembers(consumer);
        } catch (AuthorizationException _) {
            if (denied.add(consumer)) {
                log.atWarn()
                        .addKeyValue("group", consumer.group())
                        .addKeyValue("topic", consumer.topic())
                        .log("Describe ACL missing; resends ignore the lag of this consumer");
            }
            return NONE;
        }
    }

    private boolean hasMembers(SagaConsumer consumer) {
        try {
            var groups = await(admin().describeConsumerGroups(List.of(consumer.group())).all());
            return groups.values().stream().anyMatch(group -> !group.members().isEmpty());
        } catch (GroupIdNotFoundException _) {
            return false;
        }
    }

    private boolean hasCommitted(SagaConsumer consumer, Map<TopicPartition, Long> ends) {
        var committed =
                await(
                        admin().listConsumerGroupOffsets(consumer.group())
                                .partitionsToOffsetAndMetadata());
        return ends.entrySet().stream()
                .allMatch(end -> {
                    var position = committed.get(end.getKey());
                    return position != null && position.offset() >= end.getValue();
                });
    }

    /// Leaves out empty partitions, because a consumer commits nothing for deleted records.
    private Map<TopicPartition, Long> endOffsets(String topic) {
        var partitions =
                await(admin().describeTopics(List.of(topic)).allTopicNames()).values().stream()
                        .flatMap(description -> description.partitions().stream())
                        .map(it -> new TopicPartition(topic, it.partition()))
                        .toList();
        var ends = offsets(partitions, OffsetSpec.latest());
        offsets(partitions, OffsetSpec.earliest()).forEach(ends::remove);
        return ends;
    }

    private Map<TopicPartition, Long> offsets(List<TopicPartition> partitions, OffsetSpec spec) {
        var request = partitions.stream().collect(Collectors.toMap(it -> it, _ -> spec));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        await(admin().listOffsets(request).all())
                .forEach((partition, it) -> offsets.put(partition, it.offset()));
        return offsets;
    }

    private static <T> T await(KafkaFuture<T> response) {
        try {
            return response.toCompletionStage().toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : e;
        }
    }

    private synchronized Admin admin() {
        if (isClosed) {
            throw new IllegalStateException("the service is stopping");
        }
        if (admin == null) {
            Map<String, Object> settings = new HashMap<>(kafka.getConfigurationProperties());
            settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
            settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
            admin = Admin.create(settings);
        }
        return admin;
    }

    @Override
    public synchronized void destroy() {
        isClosed = true;
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }
}
