package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.eventually;

import com.winemall.embedded.FreePorts;
import com.winemall.embedded.PostgresServer;
import com.winemall.local.components.Component;
import com.winemall.local.components.MallHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/// A second PostgreSQL server that follows the mall's by asynchronous streaming replication.
final class Standby implements AutoCloseable {

    private final Component primary;
    private final Path primaryData;
    private final Path data;
    private final PostgresServer server;

    /// Restarts the mall's server, because a copy of a stopped server is a base backup.
    Standby(MallExtension mall) throws IOException {
        primary = mall.component("postgres");
        primaryData = mall.home().data().resolve("postgres");
        data = mall.home().data().resolve("standby");
        primary.stop();
        new InstalledProgram(Path.of("/bin/cp")).run("-a", primaryData.toString(), data.toString());
        primary.start();
        Files.createFile(data.resolve("standby.signal"));
        server =
                PostgresServer.start(
                        mall.home().binaries(), data, FreePorts.next(), mall.home().log("standby"));
        follow("host=127.0.0.1 port=%d user=postgres".formatted(primary.ports().getFirst()));
    }

    /// The standby gets all that is committed by now, and nothing that is committed after this
    /// call. It lacks at least one heartbeat of order-service and of user-service, because a loss
    /// between two heartbeats is left to the audit (ADR 68).
    void fallBehind() {
        var position = MallDatabases.run("orders", "select pg_current_wal_lsn()").getFirst();
        awaitTrue("pg_last_wal_replay_lsn() >= '%s'".formatted(position));
        follow("");
        awaitTrue("not exists (select from pg_stat_wal_receiver)");
        var heartbeats = "select sum(number) from database_heartbeat";
        for (var database : List.of("users", "orders")) {
            var received = MallDatabases.run(database, heartbeats);
            eventually().until(() -> !MallDatabases.run(database, heartbeats).equals(received));
        }
    }

    /// Stops the primary, promotes the standby, and restarts it at the primary's address.
    void takeOver() throws IOException {
        primary.stop();
        awaitTrue("pg_promote()");
        server.close();
        MallHome.deleteRecursively(primaryData);
        Files.move(data, primaryData);
        primary.start();
    }

    @Override
    public void close() throws IOException {
        if (Files.exists(data)) {
            server.close();
            MallHome.deleteRecursively(data);
        }
    }

    private void follow(String connection) {
        run("alter system set primary_conninfo = '%s'".formatted(connection));
        awaitTrue("pg_reload_conf()");
    }

    private void awaitTrue(String condition) {
        eventually().pollDelay(Duration.ZERO).until(() -> run("select where " + condition));
    }

    /// @return whether the statement has returned a row
    private boolean run(String sql) {
        try (var connection = server.database("postgres").getConnection();
                var statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next();
        } catch (SQLException e) {
            throw new IllegalStateException("the standby has rejected " + sql, e);
        }
    }
}
