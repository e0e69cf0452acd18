package com.winemall.starter.database.dataloss;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.topic.Topics;
import com.winemall.starter.Outage;
import com.winemall.starter.database.migrations.OnlineMigration;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.awaitility.core.ConditionFactory;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.transaction.support.TransactionTemplate;

/// A replica is a copy of the database, and a failover makes all instances connect to that copy.
/// The tests take the place of the scheduled task.
@NeedsBackends
class DataLossIT {

    private final String service = "service-" + UUID.randomUUID();
    private final KafkaAdmin kafka =
            new KafkaAdmin(Map.of("bootstrap.servers", Backends.get().kafkaServers()));
    private final DriverManagerDataSource database =
            new DriverManagerDataSource(Backends.get().freshDatabase(), "postgres", "postgres");
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final TransactionTemplate transaction =
            new TransactionTemplate(new JdbcTransactionManager(database));
    private final List<Instance> instances = new ArrayList<>();

    DataLossIT() {
        kafka.createOrModifyTopics(new NewTopic(Topics.ORDER_SETTINGS.name(), 1, (short) 1));
        migrate();
    }

    @AfterEach
    void stop() {
        instances.forEach(Instance::kill);
    }

    @Test
    void a_running_instance_notices_one_lost_heartbeat_and_notifies_the_others() {
        var running = new Instance();
        running.tick();
        var kept = running.dataLosses.lastCommitted().at();
        var replica = copy();
        running.tick();

        failOverTo(replica);
        assertThat(running.dataLosses.mayHaveUnnoticedLoss()).isTrue();
        running.tick();
        assertThat(running.dataLosses.mayHaveUnnoticedLoss()).isFalse();

        var loss = running.dataLosses.open().orElseThrow();
        assertThat(loss.lostAfter()).isEqualTo(kept);
        assertThat(loss.noticedAt()).isBetween(kept, now());
        assertThat(running.meters.get("winemall.database.data.loss").gauge().value()).isOne();
        assertThat(running.heartbeatTopicClient.dataLossesOf(List.of(service, "silent")))
                .isEqualTo(
                        Map.of(
                                service,
                                new HeartbeatTopicClient.DataLossState(true, loss.noticedAt())));
        assertThat(new Instance().dataLosses.open()).contains(loss);
    }

    @Test
    void an_instance_that_starts_after_the_failover_notices_it_and_an_operator_ends_it() {
        var before = new Instance();
        var replica = copy();
        before.tick();
        before.kill();

        failOverTo(replica);
        var after = new Instance();

        var id = after.dataLosses.open().orElseThrow().id();
        assertThat(after.dataLosses.resolve(UUID.randomUUID(), "Ada", "a mistake")).isFalse();
        assertThat(after.poll()).isTrue();
        assertThat(after.dataLosses.resolve(id, "Ada", "the audit holds")).isTrue();
        assertThat(after.dataLosses.resolve(id, "Bert", "once more")).isTrue();
        after.tick();
        assertThat(after.poll()).isFalse();
        assertThat(after.heartbeatTopicClient.read(service).orElseThrow().lastLossAt()).isNotNull();
        assertThat(new Instance().dataLosses.open()).isEmpty();
        assertThat(
                        jdbc.sql("select resolved_by || ': ' || reason from database_data_loss")
                                .query(String.class)
                                .list())
                .containsExactly("Ada: the audit holds");
    }

    @Test
    void the_first_poll_after_a_failover_notices_that_only_the_last_poll_was_lost() {
        var running = new Instance();
        var replica = copy();
        assertThat(running.poll()).isFalse();

        failOverTo(replica);

        assertThat(running.poll()).isTrue();
    }

    @Test
    void restarts_rollbacks_a_synchronous_replica_and_an_emptied_kafka_raise_no_alarm()
            throws Exception {
        var first = new Instance();
        var second = new Instance();
        first.tick();
        second.tick();
        first.kill();
        var third = new Instance();
        transaction.executeWithoutResult(status -> {
            third.dataLosses.checkInTransaction();
            status.setRollbackOnly();
        });
        third.tick();

        failOverTo(copy());
        second.tick();
        third.tick();
        try (var admin = Admin.create(kafka.getConfigurationProperties())) {
            admin.deleteConsumerGroups(List.of(service + ".database")).all().get();
        }
        var fourth = new Instance();

        assertThat(List.of(second.poll(), third.poll(), fourth.poll())).containsOnly(false);
    }

    @Test
    void the_heartbeat_of_another_database_is_ignored() {
        var before = new Instance();
        before.tick();
        before.kill();
        var other = Backends.get().freshDatabase();

        failOverTo(other);
        migrate();
        jdbc.sql("insert into database_heartbeat values (gen_random_uuid(), 'SCHEDULER', 1)")
                .update();

        assertThat(new Instance().poll()).isFalse();
    }

    @Test
    void while_kafka_is_down_at_the_start_polls_wait_for_the_comparison() {
        var before = new Instance();
        var replica = copy();
        before.tick();
        before.kill();
        failOverTo(replica);
        var unreachable = new FailingHeartbeats(kafka);

        var after = new Instance(unreachable);

        assertThatThrownBy(after::poll).matches(Outage::isCauseOf);
        unreachable.isDown = false;
        after.detector.beatOnSchedule();
        eventually().until(after::poll);
    }

    @Test
    void an_operator_records_a_restore_of_which_kafka_knows_nothing() {
        var before = new Instance();
        before.kill();

        jdbc.sql("select record_data_loss()").query().singleRow();

        assertThat(new Instance().dataLosses.open().orElseThrow().lostAfter())
                .isEqualTo(before.dataLosses.lastCommitted().at());
    }

    private void migrate() {
        OnlineMigration.migrate(
                Flyway.configure().dataSource(database).locations("classpath:db/starter").load());
    }

    /// @return the URL of the copy
    private String copy() {
        var server = Backends.get().databases();
        var name = "copy_" + UUID.randomUUID().toString().replace('-', '_');
        JdbcClient.create(new DriverManagerDataSource(server + "postgres", "postgres", "postgres"))
                .sql(
                        "create database %s template %s"
                                .formatted(name, database.getUrl().substring(server.length())))
                .update();
        return server + name;
    }

    private void failOverTo(String url) {
        database.setUrl(url);
    }

    private Instant now() {
        return jdbc.sql("select now()").query(OffsetDateTime.class).single().toInstant();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions();
    }

    private final class Instance {

        final MeterRegistry meters = new SimpleMeterRegistry();
        final HeartbeatTopicClient heartbeatTopicClient;
        final DataLossService dataLosses;
        final DataLossDetector detector;

        Instance() {
            this(new HeartbeatTopicClient(kafka));
        }

        Instance(HeartbeatTopicClient heartbeatTopicClient) {
            var tables = new DataLossRepository(jdbc);
            this.heartbeatTopicClient = heartbeatTopicClient;
            dataLosses = new DataLossService(tables, transaction, UUID::randomUUID, meters);
            detector =
                    new DataLossDetector(
                            dataLosses,
                            tables,
                            heartbeatTopicClient,
                            new MockEnvironment().withProperty("spring.application.name", service));
            detector.start();
            instances.add(this);
        }

        /// Commits a heartbeat, and waits until it is in Kafka.
        void tick() {
            eventually()
                    .until(() -> {
                        detector.beatOnSchedule();
                        var heartbeat = dataLosses.lastCommitted();
                        await().atMost(Duration.ofSeconds(2))
                                .pollInterval(Duration.ofMillis(10))
                                .until(() ->
                                        heartbeatTopicClient
                                                .read(service)
                                                .filter(it -> it.heartbeat().equals(heartbeat))
                                                .isPresent());
                        return true;
                    });
        }

        /// @return whether the poll finds an open data loss
        boolean poll() {
            return transaction.execute(_ -> dataLosses.checkInTransaction());
        }

        void kill() {
            detector.stop();
            heartbeatTopicClient.destroy();
        }
    }

    private static final class FailingHeartbeats extends HeartbeatTopicClient {

        volatile boolean isDown = true;

        FailingHeartbeats(KafkaAdmin kafka) {
            super(kafka);
        }

        @Override
        Optional<Published> read(String service) {
            if (isDown) {
                throw new KafkaException("Kafka is down");
            }
            return super.read(service);
        }
    }
}
