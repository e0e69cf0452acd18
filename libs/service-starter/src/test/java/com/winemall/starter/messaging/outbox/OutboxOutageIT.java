package com.winemall.starter.messaging.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.embedded.FreePorts;
import com.winemall.embedded.KafkaBroker;
import com.winemall.embedded.TcpProxy;
import com.winemall.starter.database.migrations.OnlineMigration;
import com.winemall.starter.messaging.MessageCodec;
import com.winemall.starter.messaging.MessagePublisher;
import com.winemall.starter.messaging.MessageTracing;
import com.winemall.starter.messaging.MessagesNotSentException;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestClock;
import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/// An outbox with its own database and broker. The producer cannot find the broker until a test
/// calls [#endOutage].
@NeedsBackends
class OutboxOutageIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// No lease ends by itself during a test; see [#letTheLeasePass].
    private static final Duration LEASE = Duration.ofMinutes(10);

    private static final int BATCH_MAX = 20;

    @AutoClose private static KafkaBroker broker;
    @AutoClose private static HikariDataSource database;

    private final TrafficSpikeDetector spikeDetector = new TrafficSpikeDetector();
    private final TestClock clock = new TestClock(Instant.parse("2026-03-05T04:00:00Z"));
    private final String topic = "outbox." + UUID.randomUUID();

    @AutoClose
    private final TcpProxy network =
            TcpProxy.to(URI.create("kafka://" + broker.bootstrapServers()));

    private final JdbcClient jdbc = JdbcClient.create(database);
    private final TransactionTemplate transaction =
            new TransactionTemplate(new JdbcTransactionManager(database));
    private final MessageCodec codec = new MessageCodec("test-service");

    /// Without a broker or a topic, sending fails after `max.block.ms`. The other timeouts only
    /// apply to a running broker, which may be slow.
    private final DefaultKafkaProducerFactory<String, byte[]> producers =
            new DefaultKafkaProducerFactory<>(
                    Map.of(
                            "bootstrap.servers",
                            "127.0.0.1:" + network.port(),
                            "max.block.ms",
                            300,
                            "request.timeout.ms",
                            5_000,
                            "delivery.timeout.ms",
                            20_000,
                            "linger.ms",
                            5,
                            "reconnect.backoff.ms",
                            200),
                    new StringSerializer(),
                    new ByteArraySerializer());

    private final MessagePublisher publisher =
            new MessagePublisher(
                    new KafkaTemplate<>(producers),
                    codec,
                    new MessageTracing(Tracer.NOOP, Propagator.NOOP),
                    clock);

    @BeforeAll
    static void startServers(@TempDir Path logs) {
        broker = KafkaBroker.start(logs, FreePorts.next(), FreePorts.next());
        database = freshDatabase();
    }

    @BeforeEach
    void beginOutage() {
        network.stopListening();
        jdbc.sql("delete from outbox").update();
    }

    @AfterEach
    void close() {
        producers.destroy();
    }

    @Test
    void what_follows_from_a_spike_waits_for_its_end_but_not_for_ever() {
        var table = table(limits(100, 100));
        var sender = new OutboxSender(table, publisher, limits(100, 100), spikeDetector);
        var outbox = new Outbox(table, sender, spikeDetector);
        var messages = messages(2);
        endOutage();
        spikeDetector.observe(100, TrafficSpikeDetector.DELAY_MAX);
        transaction.executeWithoutResult(_ -> outbox.addAfterSpike(messages));
        jdbc.sql(
                        "update outbox set leased_until = leased_until - interval '46 s' where message_id = :id")
                .param("id", messages.getFirst().id())
                .update();

        assertThat(sender.sweep()).as("the one that has waited too long").isOne();
        var idle = new OutboxSender(table, publisher, limits(100, 100), new TrafficSpikeDetector());
        assertThat(idle.sweep()).as("by an instance without a traffic spike").isZero();
        // An observation with a duration of zero ends the spike.
        spikeDetector.observe(100, Duration.ZERO);
        assertThat(sender.sweep()).isOne();

        assertThat(idsOnTheTopic())
                .containsExactlyInAnyOrderElementsOf(messages.stream().map(Outgoing::id).toList());
    }

    @Test
    void messages_wait_during_a_kafka_outage() {
        var table = table(limits(100, 100));
        var sender = new OutboxSender(table, publisher, limits(100, 100), spikeDetector);
        sender.start();

        var addedAt = clock.instant();
        var id = add(new Outbox(table, sender, spikeDetector), 1).getFirst();

        await().atMost(TIMEOUT)
                .until(() -> lastErrors(), errors -> errors.contains("TimeoutException"));
        assertThat(attempts()).as("the writer's own try does not count").containsExactly(0);
        letTheLeasePass();
        assertThatThrownBy(sender::sweep).isInstanceOf(MessagesNotSentException.class);
        assertThat(attempts()).containsExactly(1);
        assertThat(sender.sweep()).as("under lease again").isZero();

        endOutage();
        await().atMost(TIMEOUT)
                .ignoreException(MessagesNotSentException.class)
                .until(() -> {
                    letTheLeasePass();
                    return sender.sweep() == 1;
                });
        assertThat(idsOnTheTopic()).isEqualTo(Set.of(id));
        assertThat(headersOnTheTopic("ce_time")).containsOnly(addedAt.toString());
        assertThat(rows()).isZero();
        sender.stop();
    }

    @Test
    void a_row_is_parked_after_too_many_attempts() {
        var limits = limits(100, 2);
        var table = table(limits);
        var sender = new OutboxSender(table, publisher, limits, spikeDetector);
        var meters = new SimpleMeterRegistry();
        var sweeper = new OutboxSweepJob(table, sender, limits, meters);
        var crashed = new OutboxSender(table, publisher, limits, spikeDetector);
        add(new Outbox(table, crashed, spikeDetector), 3);

        sweeper.sweep();
        assertThat(meters.get("winemall.outbox.waiting").gauge().value()).isEqualTo(3);
        letTheLeasePass();
        sweeper.sweep();
        assertThat(meters.get("winemall.outbox.parked").gauge().value()).isZero();
        letTheLeasePass();
        sweeper.sweep();
        assertThat(meters.get("winemall.outbox.parked").gauge().value()).isEqualTo(3);
        assertThat(meters.get("winemall.outbox.waiting").gauge().value()).isZero();
        assertThat(meters.get("winemall.outbox.oldest.age").gauge().value())
                .isEqualTo(2.0 * LEASE.toSeconds());
        assertThat(attempts()).containsExactly(2, 2, 2);

        letTheLeasePass();
        assertThat(sender.sweep()).isZero();
        assertThat(attempts()).as("left alone").containsExactly(2, 2, 2);
    }

    @Test
    void a_slow_sender_keeps_its_leases_and_sends_each_message_once() {
        endOutage();
        var limits = limits(100, 100);
        var table = table(limits);
        var slow = new OutboxSender(table, publisher, limits, spikeDetector);
        add(new Outbox(table, slow, spikeDetector), 3);
        var addedAt = clock.instant();

        letTheLeasePass();

        assertThat(slow.sweep()).isZero();
        assertThat(new OutboxSender(table, publisher, limits, spikeDetector).sweep()).isZero();
        assertThat(table.hasWaiting(List.of(topic), addedAt)).isTrue();
        assertThat(table.hasWaiting(List.of(topic), addedAt.minusMillis(1))).isFalse();
        slow.start();
        await().atMost(TIMEOUT).until(() -> !table.hasWaiting(List.of(topic), addedAt));
        assertThat(recordsOnTheTopic()).isEqualTo(3);
        slow.stop();
    }

    @Test
    void messages_beyond_the_queue_wait_in_the_table() {
        endOutage();
        var limits = limits(10, 100);
        var table = table(limits);
        var sender = new OutboxSender(table, publisher, limits, spikeDetector);

        var ids = add(new Outbox(table, sender, spikeDetector), 50);
        sender.start();

        await().atMost(TIMEOUT).until(() -> rows() == 40);
        letTheLeasePass();
        assertThat(List.of(sender.sweep(), sender.sweep())).containsOnly(BATCH_MAX);
        assertThat(rows()).isZero();
        assertThat(idsOnTheTopic()).isEqualTo(Set.copyOf(ids));
        sender.stop();
    }

    @Test
    void a_message_that_cannot_be_sent_does_not_affect_others() {
        endOutage();
        var table = table(limits(100, 100));
        var sender = new OutboxSender(table, publisher, limits(100, 100), spikeDetector);
        var outbox = new Outbox(table, sender, spikeDetector);

        var before = add(outbox, 2);
        transaction.executeWithoutResult(_ -> outbox.add(outgoing("no.such.topic")));
        var after = add(outbox, 2);
        sender.start();

        await().atMost(TIMEOUT).until(() -> rows() == 1);
        assertThat(idsOnTheTopic()).containsAll(before).containsAll(after);
        letTheLeasePass();
        assertThatThrownBy(sender::sweep).isInstanceOf(MessagesNotSentException.class);
        assertThat(recordsOnTheTopic()).isEqualTo(4);
        assertThat(attempts()).containsExactly(1);
        assertThat(lastErrors()).contains("UnknownTopicOrPartition");
        sender.stop();
    }

    @Test
    void stopping_during_a_kafka_outage_keeps_the_rows() {
        var limits = limits(2000, 100);
        var table = table(limits);
        var sender = new OutboxSender(table, publisher, limits, spikeDetector);
        add(new Outbox(table, sender, spikeDetector), 1000);
        sender.start();
        await().atMost(TIMEOUT).until(() -> !lastErrors().isEmpty());

        sender.stop();

        assertThat(rows()).isEqualTo(1000);
        assertThat(triedRows()).as("not all batches are tried").isLessThanOrEqualTo(5 * BATCH_MAX);
    }

    private static Outgoing outgoing(String topic) {
        return new Outgoing(
                topic,
                UUID.randomUUID().toString(),
                new CustomerDeleted(new CustomerId(UUID.randomUUID()), 1, Instant.EPOCH),
                null);
    }

    private List<Outgoing> messages(int count) {
        return Stream.generate(() -> outgoing(topic)).limit(count).toList();
    }

    private List<String> add(Outbox outbox, int count) {
        var messages = messages(count);
        transaction.executeWithoutResult(_ -> outbox.add(messages));
        return messages.stream().map(Outgoing::id).toList();
    }

    private OutboxRepository table(OutboxLimits limits) {
        return new OutboxRepository(jdbc, codec, clock, limits);
    }

    private static OutboxLimits limits(int queueMax, int attemptsMax) {
        return new OutboxLimits(LEASE, BATCH_MAX, queueMax, attemptsMax);
    }

    private int triedRows() {
        return jdbc.sql("select count(last_error) from outbox").query(Integer.class).single();
    }

    private int rows() {
        return jdbc.sql("select count(*) from outbox").query(Integer.class).single();
    }

    private List<Integer> attempts() {
        return jdbc.sql("select attempts from outbox").query(Integer.class).list();
    }

    private String lastErrors() {
        return jdbc.sql("select coalesce(string_agg(last_error, ' '), '') from outbox")
                .query(String.class)
                .single();
    }

    /// Leases have the time of the database, which cannot be advanced.
    private void letTheLeasePass() {
        clock.advance(LEASE);
        jdbc.sql("update outbox set leased_until = leased_until - :lease::interval")
                .param("lease", LEASE.toString())
                .update();
    }

    private static HikariDataSource freshDatabase() {
        var database = new HikariDataSource();
        database.setJdbcUrl(Backends.get().freshDatabase());
        database.setUsername("postgres");
        database.setPassword("postgres");
        database.setMaximumPoolSize(4);
        OnlineMigration.migrate(
                Flyway.configure().dataSource(database).locations("classpath:db/starter").load());
        return database;
    }

    private void endOutage() {
        network.resumeListening();
        try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
        // The producer's `max.block.ms` is too short for the first response of a new broker.
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> !new KafkaTemplate<>(producers).partitionsFor(topic).isEmpty());
    }

    /// Ids of all messages on the topic.
    private Set<String> idsOnTheTopic() {
        return Set.copyOf(headersOnTheTopic("ce_id"));
    }

    private int recordsOnTheTopic() {
        return headersOnTheTopic("ce_id").size();
    }

    private List<String> headersOnTheTopic(String name) {
        var partition = new TopicPartition(topic, 0);
        try (var consumer =
                new KafkaConsumer<>(
                        Map.of("bootstrap.servers", broker.bootstrapServers()),
                        new StringDeserializer(),
                        new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            List<String> values = new ArrayList<>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record ->
                                values.add(
                                        new String(
                                                record.headers().lastHeader(name).value(), UTF_8)));
            }
            return values;
        }
    }
}
