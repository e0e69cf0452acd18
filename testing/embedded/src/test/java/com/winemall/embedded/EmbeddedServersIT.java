package com.winemall.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nightly")
class EmbeddedServersIT {

    @TempDir Path directory;

    @Test
    void postgres_keeps_its_data_and_has_durable_settings() throws Exception {
        int port = FreePorts.next();
        try (var server = startPostgres(port)) {
            execute(server, "create table bottle (name text)");
            execute(server, "insert into bottle values ('Almaviva')");
        }

        try (var server = startPostgres(port)) {
            assertThat(query(server, "select name from bottle")).isEqualTo("Almaviva");
            assertThat(query(server, "show fsync")).isEqualTo("on");
            assertThat(query(server, "show synchronous_commit")).isEqualTo("on");
        }
    }

    @Test
    void kafka_keeps_its_topics_on_new_ports_while_another_cluster_has_the_old_ones()
            throws Exception {
        int port = FreePorts.next();
        int controllerPort = FreePorts.next();
        try (var broker = KafkaBroker.start(directory.resolve("kafka"), port, controllerPort);
                var admin = admin(broker)) {
            admin.createTopics(List.of(new NewTopic("bottles", 2, (short) 1)))
                    .all()
                    .get(30, TimeUnit.SECONDS);
        }

        try (var _ = KafkaBroker.start(directory.resolve("other"), port, controllerPort);
                var broker =
                        KafkaBroker.start(
                                directory.resolve("kafka"), FreePorts.next(), FreePorts.next());
                var admin = admin(broker)) {
            admin.createTopics(List.of(new NewTopic("cases", 2, (short) 1)))
                    .all()
                    .get(30, TimeUnit.SECONDS);
            assertThat(admin.listTopics().names().get(30, TimeUnit.SECONDS)).contains("bottles");
        }
    }

    private PostgresServer startPostgres(int port) {
        return PostgresServer.start(
                directory.resolve("bin"),
                directory.resolve("postgres"),
                port,
                directory.resolve("postgres.log"));
    }

    private static Admin admin(KafkaBroker broker) {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    private static void execute(PostgresServer server, String sql) throws SQLException {
        try (var connection = server.database("postgres").getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String query(PostgresServer server, String sql) throws SQLException {
        try (var connection = server.database("postgres").getConnection();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            rows.next();
            return rows.getString(1);
        }
    }
}
