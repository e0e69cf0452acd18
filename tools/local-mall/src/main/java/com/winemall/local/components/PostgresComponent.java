package com.winemall.local.components;

import com.winemall.embedded.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// One PostgreSQL server with a database and a role for each service.
final class PostgresComponent implements Component {

    private static final List<String> DATABASES =
            List.of("users", "products", "orders", "coupons", "orchestrator", "notifications");

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration ORPHANS_TIMEOUT = Duration.ofSeconds(20);

    /// The server that this process started last. The library locks the data directory until this
    /// object is closed, even if the server is dead: for a component that is made later, too.
    private static volatile @Nullable PostgresServer server;

    private final MallHome home;
    private final int port;
    private final Path data;

    PostgresComponent(MallHome home, int port) {
        this.home = home;
        this.port = port;
        this.data = home.data().resolve("postgres");
    }

    @Override
    public String name() {
        return "postgres";
    }

    @Override
    public List<Integer> ports() {
        return List.of(port);
    }

    /// The server writes its own process file.
    @Override
    public Optional<ProcessHandle> process() {
        var pidFile = data.resolve("postmaster.pid");
        try (var lines = Files.lines(pidFile)) {
            return lines.findFirst()
                    .map(line -> Long.parseLong(line.strip()))
                    .flatMap(ProcessHandle::of)
                    .filter(ProcessHandle::isAlive)
                    .filter(PostgresComponent::isPostgres);
        } catch (NoSuchFileException _) {
            // Checking first would race with a server that is shutting down.
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void start() {
        if (isRunning()) {
            return;
        }
        home.data();
        awaitOrphansGone();
        unlock();
        var started = PostgresServer.start(home.binaries(), data, port, home.log(name()));
        server = started;
        createDatabases(started);
    }

    @Override
    public boolean isReady() {
        return isRunning() && Probe.isListening(port);
    }

    @Override
    public void stop() {
        process()
                .ifPresent(process -> {
                    // After SIGTERM the server would wait until every client has disconnected.
                    interrupt(process);
                    ProcessTermination.await(process, STOP_TIMEOUT);
                });
    }

    @Override
    public void kill() {
        process().ifPresent(ProcessTermination::kill);
    }

    private void unlock() {
        try {
            if (server != null) {
                server.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the lock on " + data + " was not released", e);
        }
    }

    /// After a kill, the server's child processes take a moment to end, and a new server does not
    /// start while one of them holds the shared memory.
    private void awaitOrphansGone() {
        long deadline = System.nanoTime() + ORPHANS_TIMEOUT.toNanos();
        while (ProcessHandle.allProcesses().anyMatch(this::isOrphan)
                && System.nanoTime() < deadline) {
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }

    private boolean isOrphan(ProcessHandle process) {
        var binaries = home.binaries().toString();
        return process.info()
                .command()
                .filter(command -> command.startsWith(binaries) && command.endsWith("postgres"))
                .isPresent();
    }

    private static boolean isPostgres(ProcessHandle process) {
        return process.info().command().map(it -> it.endsWith("postgres")).orElse(true);
    }

    private static void createDatabases(PostgresServer server) {
        try (var connection = server.database("postgres").getConnection();
                var statement = connection.createStatement()) {
            for (var name : DATABASES) {
                var existsQuery = "select 1 from pg_database where datname = '%s'".formatted(name);
                if (!statement.executeQuery(existsQuery).next()) {
                    statement.execute("create role %s login password '%s'".formatted(name, name));
                    statement.execute("create database %s owner %s".formatted(name, name));
                    statement.execute("revoke connect on database %s from public".formatted(name));
                }
            }
        } catch (SQLException e) {
            throw new IllegalStateException("could not create the databases", e);
        }
    }

    private static void interrupt(ProcessHandle process) {
        try {
            new ProcessBuilder("kill", "-INT", "" + process.pid()).start().onExit().join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
