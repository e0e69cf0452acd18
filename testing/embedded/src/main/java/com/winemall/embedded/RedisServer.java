package com.winemall.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// A Valkey or Redis server process with an append-only file, listening on localhost. It keeps
/// running after this JVM ends, unless [#close()] stops it.
public final class RedisServer implements AutoCloseable {

    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final String LAST_VERSION = "last-version";

    private final Process process;
    private final int port;
    private final String version;

    private RedisServer(Process process, int port, String version) {
        this.process = process;
        this.port = port;
        this.version = version;
    }

    /// Starts a `valkey-server` from the `PATH`, or else the bundled Redis, or else a
    /// `redis-server` from the `PATH`. It keeps existing data only if the same version wrote it.
    ///
    /// @param binaries directory for the unpacked server
    /// @param data directory of the append-only file
    /// @throws RedisNotInstalledException if none of these programs can run
    /// @throws UncheckedIOException if it is not ready in time
    public static RedisServer start(Path binaries, Path data, int port, Path log) {
        try {
            return start(RedisExecutable.preferred(binaries), data, port, log);
        } catch (IOException e) {
            throw new UncheckedIOException("Redis not started; see " + log, e);
        }
    }

    static RedisServer start(RedisExecutable executable, Path data, int port, Path log)
            throws IOException {
        Files.createDirectories(data);
        if (!lastVersion(data).equals(Optional.of(executable.version()))) {
            discardData(data, executable, log);
            Files.writeString(data.resolve(LAST_VERSION), executable.version());
        }
        var command =
                new ProcessBuilder(
                                executable.file().toString(),
                                "--bind",
                                "127.0.0.1",
                                "--port",
                                Integer.toString(port),
                                "--dir",
                                data.toString(),
                                "--appendonly",
                                "yes",
                                "--appendfsync",
                                "everysec",
                                "--save",
                                "")
                        .redirectOutput(Redirect.appendTo(log.toFile()))
                        .redirectError(Redirect.appendTo(log.toFile()));
        // Valkey exits if the environment names a locale that is not installed.
        command.environment().put("LC_ALL", "C");
        var server = new RedisServer(command.start(), port, executable.version());
        server.awaitReady(log);
        return server;
    }

    /// Returns the [#version()] of the server that was last started with this data directory.
    public static Optional<String> lastVersion(Path data) {
        var file = data.resolve(LAST_VERSION);
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the product and its version, such as `Valkey 9.1.0`.
    public String version() {
        return version;
    }

    public long pid() {
        return process.pid();
    }

    public int port() {
        return port;
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }

    /// Versions cannot all read each other's files: Redis 6 ignores Valkey's `appendonlydir`, which
    /// Valkey would later load again although it is stale. An empty server is always safe, because
    /// the shop rebuilds its content from PostgreSQL.
    private static void discardData(Path data, RedisExecutable executable, Path log)
            throws IOException {
        try (var all = Files.walk(data)) {
            var files =
                    all.filter(file -> data.relativize(file).toString().startsWith("appendonly"))
                            .sorted(Comparator.reverseOrder())
                            .toList();
            for (var file : files) {
                Files.delete(file);
            }
            if (!files.isEmpty()) {
                Files.writeString(
                        log,
                        executable.version() + " starts empty: another version wrote the data\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            }
        }
    }

    private void awaitReady(Path log) throws IOException {
        long deadline = System.nanoTime() + STARTUP_TIMEOUT.toNanos();
        while (!respondsToPing()) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                process.destroyForcibly();
                throw new IOException("no response from Redis on port " + port + "; see " + log);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private boolean respondsToPing() {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) STARTUP_TIMEOUT.toMillis());
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            var reply = socket.getInputStream().readNBytes(5);
            return new String(reply, StandardCharsets.US_ASCII).equals("+PONG");
        } catch (IOException _) {
            return false;
        }
    }
}
