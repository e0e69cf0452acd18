package com.winemall.orchestrator.saga.kafka;

import com.winemall.orchestrator.saga.Participant;
import com.winemall.orchestrator.saga.execution.ConsumerLag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.stereotype.Component;

/// Reads the lag of a participant's consumer group.
@Component
class KafkaConsumerLag implements ConsumerLag {

    private static final int TIMEOUT_MILLIS = 2_000;

    private final KafkaAdmin kafkaAdmin;

    KafkaConsumerLag(KafkaAdmin kafkaAdmin) {
        this.kafkaAdmin = kafkaAdmin;
    }

    @Override
    public Optional<String> of(Participant participant, String topic) {
        Map<String, Object> properties = new HashMap<>(kafkaAdmin.getConfigurationProperties());
        properties.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
        properties.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
        try (var kafka = Admin.create(properties)) {
            long unread = lag(kafka, participant.group(), topic);
            if (!isConsuming(kafka, participant.group())) {
                return Optional.of("its consumer is not running, " + unread + " commands unread");
            }
            return unread == 0 ? Optional.empty() : Optional.of(unread + " commands unread");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return unknown("interrupted");
        } catch (ExecutionException | KafkaException e) {
            return unknown(Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    private static Optional<String> unknown(Object reason) {
        return Optional.of("number of unread commands unknown: " + reason);
    }

    private static long lag(Admin kafka, String group, String topic)
            throws InterruptedException, ExecutionException {
        var committedOffsets =
                kafka.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata();
        var partitions =
                kafka.describeTopics(List.of(topic)).allTopicNames().get().values().stream()
                        .flatMap(description -> description.partitions().stream())
                        .collect(
                                Collectors.toMap(
                                        it -> new TopicPartition(topic, it.partition()),
                                        _ -> OffsetSpec.latest()));
        long lag = 0;
        for (var end : kafka.listOffsets(partitions).all().get().entrySet()) {
            var offset = committedOffsets.get().get(end.getKey());
            lag += end.getValue().offset() - (offset == null ? 0 : offset.offset());
        }
        return lag;
    }

    private static boolean isConsuming(Admin kafka, String group)
            throws InterruptedException, ExecutionException {
        try {
            return kafka.describeConsumerGroups(List.of(group)).all().get().values().stream()
                    .anyMatch(it -> !it.members().isEmpty());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return false;
            }
            throw e;
        }
    }
}
