package com.winemall.test;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import org.testcontainers.DockerClientFactory;

/// PostgreSQL, Kafka and Redis for the tests of this JVM. Each starts when it is first needed and
/// ends with the JVM.
public interface Backends {

    /// The JDBC URL of a new database, owned by the superuser `postgres`.
    default String freshDatabase() {
        var name = "test_" + Holder.DATABASES.incrementAndGet();
        try (var connection =
                        DriverManager.getConnection(
                                databases() + "postgres", "postgres", "postgres");
                var statement = connection.createStatement()) {
            statement.execute("create database " + name);
        } catch (SQLException e) {
            throw new IllegalStateException("test database not created", e);
        }
        return databases() + name;
    }

    /// The JDBC URL of PostgreSQL, up to the name of a database.
    String databases();

    String kafkaServers();

    /// The port of Redis on localhost.
    int redisPort();

    /// Embedded servers, or containers with `-Pcontainers`.
    static Backends get() {
        return Holder.BACKENDS;
    }

    static boolean areAvailable() {
        return !Holder.CONTAINERS || DockerClientFactory.instance().isDockerAvailable();
    }

    final class Holder {

        private static final boolean CONTAINERS =
                System.getProperty("winemall.test.backends", "embedded").equals("containers");

        private static final Backends BACKENDS =
                CONTAINERS ? new ContainerBackends() : new EmbeddedBackends();

        private static final AtomicInteger DATABASES = new AtomicInteger();

        private Holder() {}
    }
}
