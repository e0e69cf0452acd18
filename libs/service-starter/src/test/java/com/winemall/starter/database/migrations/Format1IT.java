package com.winemall.starter.database.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.starter.database.migrations.MigrationsAutoConfiguration.Settings;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@NeedsBackends
class Format1IT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String WAITING =
            "from pg_stat_activity where datname = current_database() and wait_event = ?";

    private final DataSource database =
            new DriverManagerDataSource(Backends.get().freshDatabase(), "postgres", "postgres");
    private final JdbcClient jdbc = JdbcClient.create(database);

    @Test
    void instances_that_start_together_convert_once_without_a_timeout() throws SQLException {
        installOld("2");
        jdbc.sql("alter database %s set statement_timeout = '29s'".formatted(name())).update();
        CompletableFuture<Void> all;

        try (var _ = pauseConversion()) {
            all =
                    CompletableFuture.allOf(
                            startAsync(Migrations.RUN),
                            startAsync(Migrations.RUN),
                            startAsync(Migrations.AWAIT));
            awaitWaiting("advisory", 2);
        }

        assertThat(all).succeedsWithin(TIMEOUT);
        assertThat(texts("select concat_ws(' ', id, colour, timeout, vintage) from bottle"))
                .containsExactlyInAnyOrder("1 red 0", "2 red 0");
        assertThat(tables()).containsExactly("bottle", "flyway_schema_history");
        assertThat(texts("select typname from pg_type where typname = 'tint'")).isEmpty();
        assertThat(texts("select script from flyway_schema_history order by installed_rank"))
                .containsExactly("V1__schema.sql", "V2__add_vintage.sql");
    }

    @Test
    void an_interrupted_conversion_is_rolled_back_and_can_be_repeated() throws SQLException {
        installOld("2");

        try (var _ = pauseConversion()) {
            var interrupted = startAsync(Migrations.RUN);
            awaitWaiting("advisory", 1);
            jdbc.sql("select pg_terminate_backend(pid) " + WAITING)
                    .param("advisory")
                    .query()
                    .singleValue();
            assertThat(interrupted)
                    .failsWithin(TIMEOUT)
                    .withThrowableOfType(ExecutionException.class);
        }

        assertUnchanged();
        start(Migrations.RUN, true);
        assertThat(texts("select colour from bottle")).containsExactly("red", "red");
    }

    @Test
    void a_ready_database_is_converted_only_after_the_confirmation() {
        installOld("2");

        assertThatThrownBy(() -> start(Migrations.RUN, false))
                .hasMessageContaining("is ready to be converted");

        assertUnchanged();
    }

    @Test
    void work_in_flight_is_listed() {
        installOld("2");
        jdbc.sql("update flask set is_open = true").update();

        assertThatThrownBy(() -> start(Migrations.RUN, true))
                .hasMessageContaining("unfinished work of version 1.2.0: 2 flasks are open");

        assertUnchanged();
    }

    @Test
    void an_earlier_version_has_to_upgrade_through_the_last_one() {
        installOld("1");

        assertThatThrownBy(() -> start(Migrations.RUN, true))
                .hasMessageContaining("was not fully migrated by version 1.2.0");

        assertUnchanged();
    }

    @Test
    void a_database_with_a_heartbeat_is_still_in_use() {
        installOld("2");
        jdbc.sql("insert into database_mark values (1, now())").update();

        var started = startAsync(Migrations.RUN);
        awaitWaiting("PgSleep", 1);
        jdbc.sql("update database_mark set number = 2, marked_at = now()").update();

        assertThat(started)
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("is still used by version 1.2.0");
        assertUnchanged();
    }

    private void installOld(String version) {
        Flyway.configure()
                .dataSource(database)
                .locations("classpath:made-up/old")
                .target(version)
                .load()
                .migrate();
    }

    private void start(Migrations migrations, boolean isConfirmed) {
        new MigrationsAutoConfiguration()
                .migrationStrategy(
                        new Settings(migrations, TIMEOUT, isConfirmed), Clock.systemUTC())
                .migrate(
                        Flyway.configure()
                                .dataSource(database)
                                .locations("classpath:made-up/db/migration")
                                .load());
    }

    private CompletableFuture<Void> startAsync(Migrations migrations) {
        return CompletableFuture.runAsync(
                () -> start(migrations, true), Thread::startVirtualThread);
    }

    /// The conversion continues when the connection is closed.
    private Connection pauseConversion() throws SQLException {
        var connection = database.getConnection();
        try (var statement = connection.createStatement()) {
            statement.execute("select pg_advisory_lock(1)");
        }
        return connection;
    }

    private void awaitWaiting(String event, int sessions) {
        var waiting = jdbc.sql("select count(*) " + WAITING).param(event).query(Integer.class);
        await().atMost(TIMEOUT).until(() -> waiting.single() == sessions);
    }

    private void assertUnchanged() {
        assertThat(tables()).containsExactly("database_mark", "flask", "flyway_schema_history");
        Flyway.configure()
                .dataSource(database)
                .locations("classpath:made-up/old")
                .ignoreMigrationPatterns("*:pending")
                .load()
                .validate();
    }

    private String name() {
        return texts("select current_database()").getFirst();
    }

    private List<String> tables() {
        return texts(
                "select tablename from pg_tables where schemaname in ('public', 'format_1') order by 1");
    }

    private List<String> texts(String query) {
        return jdbc.sql(query).query(String.class).list();
    }
}
