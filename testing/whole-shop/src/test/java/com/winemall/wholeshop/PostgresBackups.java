package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.embedded.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/// Base backups and the archived write-ahead log of the mall's PostgreSQL, made with PostgreSQL's
/// own programs. Each database gets a base backup of its own, as it does with a server of its own.
final class PostgresBackups implements AutoCloseable {

    private static final int PORT = 15432;
    private static final int RECOVERY_PORT = 54321;

    private final InstalledProgram baseBackup = InstalledProgram.named("pg_basebackup");
    private final InstalledProgram receiveWal = InstalledProgram.named("pg_receivewal");
    private final InstalledProgram dump = InstalledProgram.named("pg_dump");
    private final InstalledProgram restore = InstalledProgram.named("pg_restore");
    private final InstalledProgram tar = InstalledProgram.named("tar");
    private final Path directory;
    private final Path archive;
    private final Process archiver;

    /// Starts archiving.
    PostgresBackups(Path directory) throws IOException, SQLException {
        int server =
                query("select current_setting('server_version_num')::int / 10000", Integer.class);
        var version = Pattern.compile("\\d+").matcher(dump.run("--version"));
        assumeTrue(
                version.find() && Integer.parseInt(version.group()) >= server,
                "Install the client programs of PostgreSQL " + server + " to run this test");
        this.directory = directory;
        this.archive = Files.createDirectory(directory.resolve("archive"));
        // Without a slot, the checkpoint of a base backup removes log that is not archived yet.
        query(
                "select slot_name from pg_create_physical_replication_slot('archive', true)",
                String.class);
        this.archiver =
                receiveWal
                        .with(
                                at(PORT, "postgres"),
                                "--slot=archive",
                                "--synchronous",
                                "--directory=" + archive)
                        .redirectOutput(directory.resolve("archiver.log").toFile())
                        .start();
        awaitArchived();
    }

    /// Runs a query with one value in the database `orders` of the mall.
    static <T> T query(String query, Class<T> type) throws SQLException {
        return query(PORT, query, type);
    }

    void backUp(String database) throws IOException {
        baseBackup.run(
                at(PORT, database),
                "--checkpoint=fast",
                "--format=tar",
                "--pgdata=" + directory.resolve(database));
    }

    /// Archives the log up to now, and no further.
    void endArchive() throws SQLException {
        awaitArchived();
        close();
    }

    /// Recovery to a moment needs a commit after it, so this makes one.
    private void awaitArchived() throws SQLException {
        query("select pg_logical_emit_message(true, 'backups', '', true)::text", String.class);
        var archived =
                "select count(*) > 0 from pg_stat_replication where flush_lsn >= '%s'"
                        .formatted(query("select pg_current_wal_lsn()::text", String.class));
        eventually()
                .failFast(() ->
                        assertThat(archiver.isAlive())
                                .as(Files.readString(directory.resolve("archiver.log")))
                                .isTrue())
                .until(() -> query(archived, Boolean.class));
    }

    /// Puts a database, as it was when its base backup was made, into the mall's empty server.
    void restore(String database) throws IOException {
        restore(database, "recovery_target = 'immediate'");
    }

    /// Puts a database, as it was at this moment, into the mall's empty server.
    void restore(String database, OffsetDateTime moment) throws IOException {
        var time = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSxxx").format(moment);
        restore(database, "recovery_target_time = '" + time + "'");
    }

    private void restore(String database, String target) throws IOException {
        var data =
                Files.createTempDirectory(
                        directory,
                        database,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
        tar.run(
                "--no-same-owner",
                "-xf",
                directory.resolve(database + "/base.tar").toString(),
                "-C",
                data.toString());
        Files.createFile(data.resolve("recovery.signal"));
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                """
                restore_command = 'cp ARCHIVE/%f %p || cp ARCHIVE/%f.partial %p'
                recovery_target_action = promote
                TARGET
                """
                        .replace("ARCHIVE", archive.toString())
                        .replace("TARGET", target),
                StandardOpenOption.APPEND);
        var file = directory.resolve(database + ".dump").toString();
        var log = directory.resolve("recovery.log");
        try (var _ = PostgresServer.start(directory.resolve("bin"), data, RECOVERY_PORT, log)) {
            eventually()
                    .until(() ->
                            !query(RECOVERY_PORT, "select pg_is_in_recovery()", Boolean.class));
            dump.run(at(RECOVERY_PORT, database), "--format=custom", "--file=" + file);
        }
        restore.run(at(PORT, database), "--exit-on-error", file);
    }

    @Override
    public void close() {
        archiver.destroy();
        archiver.onExit().join();
    }

    private static String at(int port, String database) {
        return "--dbname=postgresql://postgres@127.0.0.1:%d/%s".formatted(port, database);
    }

    private static <T> T query(int port, String query, Class<T> type) throws SQLException {
        var url = "jdbc:postgresql://127.0.0.1:%d/orders?user=postgres".formatted(port);
        try (Connection connection = DriverManager.getConnection(url);
                var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getObject(1, type);
        }
    }
}
