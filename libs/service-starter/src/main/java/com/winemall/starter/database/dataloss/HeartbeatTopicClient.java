package com.winemall.starter.database.dataloss;

import com.winemall.contracts.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.kafka.core.KafkaAdmin;
import tools.jackson.databind.json.JsonMapper;

/// Keeps the latest heartbeat of each service's database in Kafka, where it outlasts both the
/// database and the instance that wrote it.
///
/// The heartbeat is the metadata of an offset of the consumer group `<service>.database`, which has
/// no members. Kafka replicates and compacts offsets, and returns the latest one with one request.
///
/// Methods throw [KafkaException] if Kafka does not respond in time.
public class HeartbeatTopicClient implements DisposableBean {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// An offset has to name a partition. This one exists in every installation.
    private static final TopicPartition PARTITION =
            new TopicPartition(Topics.ORDER_SETTINGS.name(), 0);

    private final KafkaAdmin kafka;
    private @Nullable Admin admin;

    HeartbeatTopicClient(KafkaAdmin kafka) {
        this.kafka = kafka;
    }

    /// Returns the data losses of these services' databases, by the name of the service. A service
    /// that has published nothing, as in an emptied Kafka, is omitted.
    public Map<String, DataLossState> dataLossesOf(Collection<String> services) {
        Map<String, DataLossState> states = new HashMap<>();
        readAll(services)
                .forEach((service, it) ->
                        states.put(service, new DataLossState(it.hasOpenLoss(), it.lastLossAt())));
        return states;
    }

    Optional<Published> read(String service) {
        return Optional.ofNullable(readAll(Set.of(service)).get(service));
    }

    void write(String service, Published published) {
        var offset = new OffsetAndMetadata(0, JsonMapper.shared().writeValueAsString(published));
        await(admin().alterConsumerGroupOffsets(group(service), Map.of(PARTITION, offset)).all());
    }

    private Map<String, Published> readAll(Collection<String> services) {
        var groups =
                services.stream()
                        .collect(
                                Collectors.toMap(
                                        HeartbeatTopicClient::group,
                                        _ -> new ListConsumerGroupOffsetsSpec()));
        var offsets = admin().listConsumerGroupOffsets(groups);
        Map<String, Published> all = new HashMap<>();
        for (var service : services) {
            var offset =
                    await(offsets.partitionsToOffsetAndMetadata(group(service))).get(PARTITION);
            // A tool that resets the offsets of all groups leaves no metadata.
            if (offset != null && !offset.metadata().isEmpty()) {
                all.put(service, JsonMapper.shared().readValue(offset.metadata(), Published.class));
            }
        }
        return all;
    }

    private static String group(String service) {
        return service + ".database";
    }

    private synchronized Admin admin() {
        if (admin == null) {
            int millis = Math.toIntExact(TIMEOUT.toMillis());
            Map<String, Object> settings = new HashMap<>(kafka.getConfigurationProperties());
            settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, millis);
            settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, millis);
            admin = Admin.create(settings);
        }
        return admin;
    }

    private static <T> T await(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KafkaException(e);
        }
    }

    @Override
    public synchronized void destroy() {
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }

    /// @param database the database identity
    record Published(
            UUID database,
            Heartbeat heartbeat,
            boolean hasOpenLoss,
            @Nullable Instant lastLossAt) {}

    /// @param isOpen whether the database has an open [DataLoss]
    /// @param lastNoticedAt the detection time of the last loss; see
    ///   [DataLossService#lastNoticedAt]
    public record DataLossState(boolean isOpen, @Nullable Instant lastNoticedAt) {}
}
