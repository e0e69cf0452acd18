package com.winemall.starter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import com.winemall.embedded.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Scanner;
import java.util.stream.Stream;

/// The installed `pgbouncer` in front of one database.
final class PgBouncer implements AutoCloseable {

    private final int port = FreePorts.next();
    private final Process process;

    /// Skips the test if the program is missing.
    ///
    /// @param database its JDBC URL
    /// @param settings lines of the section `[pgbouncer]`
    PgBouncer(String database, Path directory, String settings) throws IOException {
        var server = URI.create(database.substring("jdbc:".length()));
        var file =
                Files.writeString(
                        directory.resolve("pgbouncer.ini"),
                        """
                        [databases]
                        shop = host=%s port=%d dbname=%s user=postgres password=postgres
                        [pgbouncer]
                        listen_addr = 127.0.0.1
                        listen_port = %d
                        unix_socket_dir =
                        auth_type = any
                        ignore_startup_parameters = extra_float_digits
                        %s
                        """
                                .formatted(
                                        server.getHost(),
                                        server.getPort(),
                                        server.getPath().substring(1),
                                        port,
                                        settings));
        var command = new ProcessBuilder(executable(), file.toString());
        if (System.getProperty("user.name").equals("root")) {
            // PgBouncer refuses to run as root.
            command.command().add(1, "--user=nobody");
        }
        process =
                command.redirectErrorStream(true)
                        .redirectOutput(directory.resolve("pgbouncer.log").toFile())
                        .start();
        await().atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .untilAsserted(() -> connect().close());
    }

    /// Returns whether the program has the setting `max_prepared_statements`, which came with 1.21.
    static boolean translatesNames() throws IOException {
        try (var output =
                new Scanner(
                        new ProcessBuilder(executable(), "--version").start().getInputStream(),
                        UTF_8)) {
            output.findInLine("(\\d+)\\.(\\d+)");
            return Integer.parseInt(output.match().group(1)) > 1
                    || Integer.parseInt(output.match().group(2)) >= 21;
        }
    }

    private static String executable() {
        return Stream.of((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator))
                .map(directory -> Path.of(directory, "pgbouncer"))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElseGet(() -> abort("Install pgbouncer to run this test"));
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/shop";
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(url(), "postgres", "postgres");
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
