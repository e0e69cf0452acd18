package com.winemall.embedded;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import redis.embedded.core.ExecutableProvider;

/// A Redis server process with an append-only file, listening on localhost. It keeps running after
/// this JVM ends, unless [#close()] stops it.
public final class RedisServer implements AutoCloseable {

    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final List<String> INSTALLED_NAMES = List.of("valkey-server", "redis-server");

    private final Process process;
    private final int port;

    private RedisServer(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /// Starts the server with existing or new data. If the bundled Redis cannot run on this
    /// machine, a `valkey-server` or `redis-server` from the `PATH` takes its place.
    ///
    /// @param binaries directory for the unpacked server
    /// @param data directory of the append-only file
    /// @throws RedisNotInstalledException if none of these programs can run
    /// @throws UncheckedIOException if it is not ready in time
    public static RedisServer start(Path binaries, Path data, int port, Path log) {
        try {
            var program = program(binaries, System.getenv().getOrDefault("PATH", ""));
            Files.createDirectories(data);
            var process =
                    new ProcessBuilder(
                                    program.toString(),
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
                            .redirectError(Redirect.appendTo(log.toFile()))
                            .start();
            var server = new RedisServer(process, port);
            server.awaitReady(log);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException("Redis not started; see " + log, e);
        }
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

    /// The bundled server is linked against libraries that a machine may lack: Homebrew's OpenSSL 3
    /// on a Mac with Apple's processor, and glibc 2.34 with `libssl.so.3` on Linux.
    ///
    /// @param path the directories with installed programs, as in the variable `PATH`
    static Path program(Path binaries, String path) throws IOException {
        var installed =
                INSTALLED_NAMES.stream()
                        .flatMap(name ->
                                Stream.of(path.split(File.pathSeparator))
                                        .map(directory -> Path.of(directory, name)));
        return Stream.concat(Stream.of(bundled(binaries)), installed)
                .filter(RedisServer::canRun)
                .findFirst()
                .orElseThrow(RedisNotInstalledException::new);
    }

    private static Path bundled(Path binaries) throws IOException {
        var program = binaries.resolve("redis-server");
        if (Files.notExists(program)) {
            Files.createDirectories(binaries);
            // The library deletes its copy when this JVM ends.
            var unpacked = ExecutableProvider.newJarResourceProvider().get().toPath();
            Files.copy(unpacked, program);
            if (!program.toFile().setExecutable(true)) {
                throw new IOException(program + " not made executable");
            }
        }
        return program;
    }

    private static boolean canRun(Path program) {
        try {
            var process =
                    new ProcessBuilder(program.toString(), "--version")
                            .redirectErrorStream(true)
                            .redirectOutput(Redirect.DISCARD)
                            .start();
            return process.onExit().join().exitValue() == 0;
        } catch (IOException _) {
            // The file is missing, or is a program for another system.
            return false;
        }
    }

    private void awaitReady(Path log) throws IOException {
        long deadline = System.nanoTime() + STARTUP_TIMEOUT.toNanos();
        while (!answers()) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                process.destroyForcibly();
                throw new IOException("no answer from Redis on port " + port + "; see " + log);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private boolean answers() {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) STARTUP_TIMEOUT.toMillis());
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            var answer = socket.getInputStream().readNBytes(5);
            return new String(answer, StandardCharsets.US_ASCII).equals("+PONG");
        } catch (IOException _) {
            return false;
        }
    }
}
