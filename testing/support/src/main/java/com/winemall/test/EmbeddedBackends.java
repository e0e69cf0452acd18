package com.winemall.test;

import com.winemall.embedded.FreePorts;
import com.winemall.embedded.KafkaBroker;
import com.winemall.embedded.PostgresServer;
import com.winemall.embedded.RedisServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.SpringApplication;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.function.SingletonSupplier;

/// Embedded servers with a temporary directory.
final class EmbeddedBackends implements Backends {

    /// Shared by all modules, so that PostgreSQL is unpacked once.
    static final Path BINARIES =
            Path.of(System.getProperty("java.io.tmpdir"), "winemall-test-binaries");

    private final Path directory = temporaryDirectory();
    private final List<AutoCloseable> toStop = new CopyOnWriteArrayList<>();
    private final SingletonSupplier<PostgresServer> postgres =
            SingletonSupplier.of(() ->
                    stoppedLater(
                            PostgresServer.startWithoutSync(
                                    BINARIES,
                                    directory.resolve("postgres"),
                                    FreePorts.next(),
                                    directory.resolve("postgres.log"))));
    private final SingletonSupplier<KafkaBroker> kafka =
            SingletonSupplier.of(() ->
                    stoppedLater(
                            KafkaBroker.start(
                                    directory.resolve("kafka"),
                                    FreePorts.next(),
                                    FreePorts.next())));
    private final SingletonSupplier<RedisServer> redis = SingletonSupplier.of(this::startRedis);

    EmbeddedBackends() {
        // Runs after the application contexts are closed, which takes long without their servers. A
        // broker without its directory halts the JVM.
        SpringApplication.getShutdownHandlers().add(this::stopAndDelete);
        // Spring Boot runs these handlers only if an application was started, which the tests that
        // need only PostgreSQL or Redis may not do.
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            if (toStop.stream().noneMatch(KafkaBroker.class::isInstance)) {
                                stopAndDelete();
                            }
                        }));
    }

    @Override
    public String databases() {
        return "jdbc:postgresql://127.0.0.1:" + postgres.obtain().port() + "/";
    }

    @Override
    public String kafkaServers() {
        return kafka.obtain().bootstrapServers();
    }

    @Override
    public int redisPort() {
        return redis.obtain().port();
    }

    private RedisServer startRedis() {
        var server =
                RedisServer.start(
                        directory.resolve("redis-bin"),
                        directory.resolve("redis"),
                        FreePorts.next(),
                        directory.resolve("redis.log"));
        // Test reports include the system properties, where tools/test-summary finds this one.
        System.setProperty("embedded.redis.version", server.version());
        return stoppedLater(server);
    }

    private <S extends AutoCloseable> S stoppedLater(S server) {
        toStop.add(server);
        return server;
    }

    private synchronized void stopAndDelete() {
        try {
            for (var server : toStop) {
                server.close();
            }
            toStop.clear();
        } catch (Exception e) {
            throw new IllegalStateException("test server not stopped", e);
        }
        FileSystemUtils.deleteRecursively(directory.toFile());
    }

    private static Path temporaryDirectory() {
        try {
            return Files.createTempDirectory("winemall-test-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
