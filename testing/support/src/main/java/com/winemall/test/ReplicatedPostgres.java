package com.winemall.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.embedded.FreePorts;
import com.winemall.embedded.PostgresServer;
import com.winemall.embedded.TcpProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/// A PostgreSQL primary and its synchronous replica, with TLS 1.3, behind one address. The user and
/// the password are `postgres`. It needs the program `openssl`.
public final class ReplicatedPostgres implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path directory = Files.createTempDirectory("winemall-replicated-");
    private final Path certificate = directory.resolve("server.crt");
    private final AtomicInteger databases = new AtomicInteger();
    private final PostgresServer primary;
    private final PostgresServer replica;
    private final TcpProxy replication;
    private final TcpProxy clientProxy;

    private ReplicatedPostgres() throws IOException {
        var key = createKey();
        // A copy of a stopped server is a base backup.
        startServer("primary").close();
        configure(
                "primary",
                "ssl = on",
                "ssl_min_protocol_version = 'TLSv1.3'",
                "ssl_cert_file = '" + certificate + "'",
                "ssl_key_file = '" + key + "'");
        var copy = directory.resolve("replica");
        FileSystemUtils.copyRecursively(directory.resolve("primary"), copy);
        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwx------"));
        Files.createFile(copy.resolve("standby.signal"));

        configure("primary", "synchronous_standby_names = '*'", "wal_keep_size = 1GB");
        primary = startServer("primary");
        clientProxy = TcpProxy.to(primary.port());
        replication = TcpProxy.to(primary.port());
        configure(
                "replica",
                "primary_conninfo = 'host=127.0.0.1 port=%d user=postgres'"
                        .formatted(replication.port()));
        replica = startServer("replica");
        awaitReplica();
    }

    public static ReplicatedPostgres start() {
        try {
            return new ReplicatedPostgres();
        } catch (IOException e) {
            throw new UncheckedIOException("replicated PostgreSQL not started", e);
        }
    }

    /// The value for `winemall.postgres.address`.
    public String address() {
        return "127.0.0.1:" + clientProxy.port();
    }

    /// The value for `winemall.postgres.parameters`.
    public String parameters() {
        return "&sslmode=verify-full&sslrootcert=" + certificate;
    }

    /// Returns the JDBC URL of a new database.
    public String freshDatabase() {
        return createDatabase("test_" + databases.incrementAndGet());
    }

    /// Returns the JDBC URL of the new database.
    public String createDatabase(String name) {
        JdbcClient.create(new DriverManagerDataSource(url("postgres"), "postgres", "postgres"))
                .sql("create database " + name)
                .update();
        return url(name);
    }

    /// The network between the clients and the address.
    public TcpProxy network() {
        return clientProxy;
    }

    /// Cuts the replica off, so that each commit waits until [#reconnectReplica].
    public void disconnectReplica() {
        replication.stopListening();
    }

    /// Returns when the replica confirms commits again.
    public void reconnectReplica() {
        replication.resumeListening();
        awaitReplica();
    }

    /// Returns the `wait_event` of those of the primary's sessions that wait for anything.
    ///
    /// @param sessions their process ids
    public List<String> waitEventsOf(Collection<Integer> sessions) {
        return jdbc(primary)
                .sql(
                        "select wait_event from pg_stat_activity where pid in (:sessions) and wait_event is not null")
                .param("sessions", sessions)
                .query((row, _) -> row.getString(1))
                .list();
    }

    /// From now on the primary confirms commits that the replica does not get.
    public void detachReplica() {
        replication.stopListening();
        jdbc(primary).sql("alter system set synchronous_standby_names = ''").update();
        awaitTrue(primary, "pg_reload_conf()");
    }

    /// The primary goes silent without closing a connection, and the replica takes over.
    public void failOver() {
        clientProxy.blackhole();
        promoteReplica();
    }

    /// Promotes the replica, and gives it the address. The old primary keeps its connections.
    public void promoteReplica() {
        replication.blackhole();
        awaitTrue(replica, "pg_promote()");
        clientProxy.switchTo(replica.port());
    }

    @Override
    public void close() throws IOException {
        clientProxy.close();
        replication.close();
        replica.close();
        primary.close();
        FileSystemUtils.deleteRecursively(directory);
    }

    private String url(String database) {
        return "jdbc:postgresql://%s/%s?reWriteBatchedInserts=true%s"
                .formatted(address(), database, parameters());
    }

    /// Also writes the key's certificate.
    private Path createKey() throws IOException {
        var command =
                "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=postgres -addext subjectAltName=IP:127.0.0.1 -keyout server.key -out server.crt";
        var process =
                new ProcessBuilder(command.split(" ", -1))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
        return Files.setPosixFilePermissions(
                directory.resolve("server.key"), PosixFilePermissions.fromString("rw-------"));
    }

    private void configure(String server, String... lines) throws IOException {
        Files.write(
                directory.resolve(server).resolve("postgresql.conf"),
                List.of(lines),
                StandardOpenOption.APPEND);
    }

    private PostgresServer startServer(String name) {
        return PostgresServer.start(
                EmbeddedBackends.BINARIES,
                directory.resolve(name),
                FreePorts.next(),
                directory.resolve(name + ".log"));
    }

    private void awaitReplica() {
        awaitTrue(primary, "exists (select from pg_stat_replication where sync_state = 'sync')");
    }

    private static void awaitTrue(PostgresServer server, String condition) {
        await().atMost(TIMEOUT)
                .until(() -> jdbc(server).sql("select " + condition).query(Boolean.class).single());
    }

    private static JdbcClient jdbc(PostgresServer server) {
        return JdbcClient.create(server.database("postgres"));
    }
}
