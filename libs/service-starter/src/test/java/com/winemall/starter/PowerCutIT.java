package com.winemall.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.topic.Topics;
import com.winemall.embedded.FreePorts;
import com.winemall.embedded.KafkaBroker;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestTokens;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/// A single broker with Kafka's default settings, and two topics that exist before the service.
@NeedsBackends
class PowerCutIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String EXISTING = Topics.USER_LINKS.name();
    private static final String CREATED = Topics.USER_EVENTS.name();
    private static final String FOREIGN = "another.application";

    private final int port = FreePorts.next();
    private final int controllerPort = FreePorts.next();
    private final Map<String, Object> client = Map.of("bootstrap.servers", "127.0.0.1:" + port);

    @TempDir Path data;
    private KafkaBroker broker;

    @BeforeEach
    void start() throws Exception {
        broker = KafkaBroker.start(data, port, controllerPort);
        try (var admin = Admin.create(client)) {
            var topics = Stream.of(EXISTING, FOREIGN).map(it -> new NewTopic(it, 1, (short) 1));
            admin.createTopics(topics.toList()).all().get();
        }
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void only_the_topics_of_the_shop_keep_every_acknowledged_message() throws Exception {
        try (var _ = service()) {
            awaitFlushInterval(1);
        }
        send(20, List.of(EXISTING, CREATED, FOREIGN));

        broker.cutPower();
        broker = KafkaBroker.start(data, port, controllerPort);

        assertThat(recordCounts(List.of(EXISTING, CREATED, FOREIGN)))
                .isEqualTo(Map.of(EXISTING, 20L, CREATED, 20L, FOREIGN, 0L));
    }

    @Test
    void the_setting_also_controls_the_topics_of_another_tool() {
        try (var _ = service("--winemall.messaging.create-topics=false")) {
            awaitFlushInterval(1);
        }
        try (var _ = service("--winemall.messaging.flush=false")) {
            awaitFlushInterval(Long.MAX_VALUE);
        }
    }

    private ConfigurableApplicationContext service(String... settings) {
        var common =
                Stream.of(
                        "--server.port=0",
                        "--spring.application.name=flushing-service",
                        "--spring.datasource.url=" + Backends.get().freshDatabase(),
                        "--spring.datasource.username=postgres",
                        "--spring.datasource.password=postgres",
                        "--winemall.tokens.keys=" + TestTokens.keysUri(),
                        "--winemall.kafka.servers=" + broker.bootstrapServers(),
                        "--winemall.messaging.partitions=1");
        return new SpringApplicationBuilder(TestService.class)
                .run(Stream.concat(common, Stream.of(settings)).toArray(String[]::new));
    }

    private void awaitFlushInterval(long messages) {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, EXISTING);
        try (var admin = Admin.create(client)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> {
                        var config = admin.describeConfigs(List.of(topic)).all().get().get(topic);
                        assertThat(config.get("flush.messages").value())
                                .isEqualTo(Long.toString(messages));
                    });
        }
    }

    private void send(int count, List<String> topics) throws Exception {
        try (var producer =
                new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            for (var topic : topics) {
                for (int i = 0; i < count; i++) {
                    producer.send(new ProducerRecord<>(topic, "message " + i)).get();
                }
            }
        }
    }

    private Map<String, Long> recordCounts(List<String> topics) throws Exception {
        Map<String, Long> counts = new HashMap<>();
        try (var admin = Admin.create(client)) {
            for (var topic : topics) {
                var partition = new TopicPartition(topic, 0);
                var ends = admin.listOffsets(Map.of(partition, OffsetSpec.latest()));
                counts.put(topic, ends.partitionResult(partition).get().offset());
            }
        }
        return counts;
    }
}
