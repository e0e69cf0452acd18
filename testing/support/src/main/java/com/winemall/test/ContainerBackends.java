package com.winemall.test;

import java.util.function.Supplier;
import org.springframework.util.function.SingletonSupplier;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.utility.DockerImageName;

/// Containers of the images that the manifests name, which `ContainerImagesTest` checks. A system
/// property can name another image.
final class ContainerBackends implements Backends {

    static final String POSTGRES = "postgres:18.6";
    static final String KAFKA = "apache/kafka:4.4.0";
    static final String VALKEY = "valkey/valkey:9.1.2";

    private static final int REDIS_PORT = 6379;

    private final SingletonSupplier<PostgreSQLContainer> postgres =
            started(() ->
                    new PostgreSQLContainer(image("postgres", POSTGRES))
                            .withUsername("postgres")
                            .withPassword("postgres")
                            .withCommand("postgres", "-c", "max_connections=200"));
    private final SingletonSupplier<KafkaContainer> kafka =
            started(() -> new KafkaContainer(image("apache/kafka", KAFKA)));
    private final SingletonSupplier<GenericContainer<?>> redis =
            started(() ->
                    new GenericContainer<>(image("valkey/valkey", VALKEY))
                            .withExposedPorts(REDIS_PORT));

    @Override
    public String databases() {
        return "jdbc:postgresql://%s:%d/"
                .formatted(
                        postgres.obtain().getHost(),
                        postgres.obtain().getMappedPort(PostgreSQLContainer.POSTGRESQL_PORT));
    }

    @Override
    public String kafkaServers() {
        return kafka.obtain().getBootstrapServers();
    }

    @Override
    public int redisPort() {
        return redis.obtain().getMappedPort(REDIS_PORT);
    }

    private static <C extends GenericContainer<?>> SingletonSupplier<C> started(
            Supplier<C> container) {
        return SingletonSupplier.of(() -> {
            var started = container.get();
            started.start();
            return started;
        });
    }

    private static DockerImageName image(String official, String defaultImage) {
        var name =
                System.getProperty(
                        "winemall.test.image." + official.replace('/', '.'), defaultImage);
        return DockerImageName.parse(name).asCompatibleSubstituteFor(official);
    }
}
