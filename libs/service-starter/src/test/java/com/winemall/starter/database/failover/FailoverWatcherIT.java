package com.winemall.starter.database.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.starter.Outage;
import com.winemall.test.ReplicatedPostgres;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A pool with the services' timeouts, in front of a replicated PostgreSQL with TLS 1.3.
@Tag("nightly")
@Tag("replicated")
class FailoverWatcherIT {

    private static final Duration TARGET = Duration.ofSeconds(15);

    private final ReplicatedPostgres postgres = ReplicatedPostgres.start();
    private final HikariDataSource pool = new HikariDataSource();
    private final JdbcClient jdbc = JdbcClient.create(pool);
    private FailoverWatcher watcher;

    @BeforeEach
    void start() {
        pool.setJdbcUrl(postgres.freshDatabase());
        pool.setUsername("postgres");
        pool.setMaximumPoolSize(3);
        pool.addDataSourceProperty("socketTimeout", "30");
        var connections = new FailoverDataSource(pool);
        pool.setDataSource(connections);
        jdbc.sql("create table sold (bottle text)").update();
        watcher = new FailoverWatcher(connections);
        watcher.start();
        await().until(() ->
                jdbc.sql("select count(*) from pg_stat_activity where datname = current_database()")
                                .query(Integer.class)
                                .single()
                        == 4);
    }

    @AfterEach
    void stop() throws IOException {
        try (postgres;
                pool) {
            watcher.stop();
            postgres.network().stopListening();
        }
    }

    @Test
    void a_long_statement_outlives_a_server_that_is_too_slow_for_the_watcher() throws Exception {
        var sale =
                CompletableFuture.supplyAsync(() ->
                        jdbc.sql("insert into sold select 'slow' from pg_sleep(12)").update());

        try (var other = pool.getConnection()) {
            postgres.network().delay(Duration.ofSeconds(3));
            assertThat(other.isValid(30)).isTrue();
            postgres.network().delay(Duration.ZERO);
        }

        assertThat(sale.get()).isOne();
    }

    /// A client cannot vanish on the loopback interface, so this queries the server for the options
    /// of its socket.
    @Test
    void the_server_drops_a_client_that_is_silent_for_30_seconds() {
        var settings =
                jdbc.sql("select name || '=' || setting from pg_settings where name like 'tcp%'");

        assertThat(settings.query(String.class).list())
                .containsExactlyInAnyOrder(
                        "tcp_keepalives_idle=10",
                        "tcp_keepalives_interval=5",
                        "tcp_keepalives_count=4",
                        "tcp_user_timeout=30000");
    }

    /// The old primary has lost its replica, so it responds to the watcher but finishes no commit.
    @Test
    void only_the_connections_to_a_replaced_primary_end_even_if_it_still_responds()
            throws Exception {
        postgres.promoteReplica();
        long start = System.nanoTime();

        try (var toNewPrimary = pool.getDataSource().getConnection()) {
            assertThatThrownBy(() -> jdbc.sql("insert into sold values ('old')").update())
                    .matches(Outage::isCauseOf);
            jdbc.sql("insert into sold values ('new')").update();

            System.out.printf(
                    "writing again %d ms after a primary that still responds was replaced%n",
                    since(start).toMillis());
            assertThat(since(start)).isLessThan(TARGET);
            assertThat(toNewPrimary.isValid(30)).isTrue();
            assertThat(jdbc.sql("select bottle from sold").query(String.class).list())
                    .containsExactly("new");
        }
    }

    /// [PostgresSocketFactory] explains why pgjdbc 42.7.14 on JDK 25 takes twice its timeout
    /// otherwise.
    @Test
    void a_statement_to_a_silent_server_fails_after_one_timeout() throws Exception {
        var timeout = Duration.ofSeconds(3);
        try (var connection = pool.getDataSource().getConnection();
                var statement = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, (int) timeout.toMillis());
            postgres.network().blackhole();
            long start = System.nanoTime();

            assertThatThrownBy(() -> statement.execute("select 1"))
                    .hasRootCauseInstanceOf(SocketTimeoutException.class);

            System.out.printf(
                    "a timeout of %d ms took %d ms%n", timeout.toMillis(), since(start).toMillis());
            assertThat(since(start)).isLessThan(timeout.multipliedBy(2));
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
