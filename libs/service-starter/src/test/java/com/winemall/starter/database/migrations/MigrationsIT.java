package com.winemall.starter.database.migrations;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@NeedsBackends
@Tag("slow")
class MigrationsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SERVICE = "com.winemall.starter.TestService";
    private static final String USER = "postgres";
    private static final String PASSWORD = "postgres";

    @TempDir private Path directory;
    private String url;
    private JdbcClient jdbc;
    private Flyway flyway;

    @BeforeEach
    void prepare() {
        use(Backends.get().freshDatabase());
    }

    private void use(String jdbcUrl) {
        url = jdbcUrl;
        var database = new DriverManagerDataSource(url, USER, PASSWORD);
        jdbc = JdbcClient.create(database);
        flyway =
                Flyway.configure()
                        .dataSource(database)
                        .locations("classpath:db/starter", "classpath:db/migration")
                        .load();
    }

    @Test
    void only_migrates_without_other_servers_and_exits() throws Exception {
        var ended = run("only", "--winemall.kafka.servers=127.0.0.1:1");

        assertThat(ended.exitCode()).as(ended.output()).isZero();
        assertThat(tables()).contains("outbox", "dead_letter", "effect");
    }

    @Test
    void an_older_version_starts_on_a_newer_schema() throws Exception {
        migrate();

        noteMigration(1000, "1000");

        var ended = run("only", "--winemall.kafka.servers=127.0.0.1:1");

        assertThat(ended.exitCode()).as(ended.output()).isZero();
    }

    @Test
    void an_older_version_rejects_data_that_it_cannot_handle_and_names_the_backup() {
        migrate();
        addHolidays();
        jdbc.sql("insert into holiday values (now())").update();

        assertThatThrownBy(this::migrate)
                .hasMessageContaining("cannot handle: a holiday (migration V1000)")
                .isInstanceOfSatisfying(
                        InvalidSettingException.class,
                        e ->
                                assertThat(e.action())
                                        .contains("restore a time before 2026-03-05T04:00:12Z"));
    }

    @Test
    void neither_added_columns_nor_unused_features_nor_known_data_stop_a_version() {
        var checked = new CheckedMigration(_ -> {}, _ -> {});
        checked.migrate(flyway);
        migrate();
        addHolidays();
        jdbc.sql("alter table effect add column colour text").update();
        jdbc.sql("insert into version_guard values ('V1__schema.sql', 'known data', 'select')")
                .update();

        assertThatCode(() -> checked.migrate(flyway)).doesNotThrowAnyException();
    }

    @Test
    void a_start_survives_a_timeout_of_its_second_connection() {
        var attempts = new AtomicInteger();
        var slow =
                new DelegatingDataSource(flyway.getConfiguration().getDataSource()) {
                    @Override
                    public Connection getConnection() throws SQLException {
                        if (attempts.incrementAndGet() == 2) {
                            throw new SQLTransientConnectionException("request timed out");
                        }
                        return super.getConnection();
                    }
                };
        var retrying =
                Flyway.configure()
                        .configuration(flyway.getConfiguration())
                        .dataSource(slow)
                        .connectRetries(1)
                        .connectRetriesInterval(0)
                        .load();

        assertThatCode(() -> new CheckedMigration(_ -> {}, _ -> {}).migrate(retrying))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "encoding 'UTF8' locale 'C'",
                "encoding 'SQL_ASCII' locale 'C'",
                "locale_provider builtin builtin_locale 'C.UTF-8' lc_ctype 'C'",
                "locale_provider builtin builtin_locale 'C'"
            })
    void a_database_in_which_searches_would_miss_words_is_rejected(String options) {
        useDatabaseWith(options);

        assertThatThrownBy(this::migrate)
                .hasMessageContaining("has the locale C")
                .isInstanceOfSatisfying(
                        InvalidSettingException.class,
                        e -> assertThat(e.action()).contains("locale 'C.UTF-8'", "localeCType"));

        assertThat(tables()).isEmpty();
        assertThat(findsAllWords()).isFalse();
    }

    @Test
    void a_database_that_only_sorts_by_the_locale_c_is_accepted() {
        useDatabaseWith("lc_collate 'C' lc_ctype 'C.UTF-8'");

        migrate();

        assertThat(findsAllWords()).isTrue();
    }

    private void useDatabaseWith(String options) {
        var name = url.substring(url.lastIndexOf('/') + 1) + "_locale";
        jdbc.sql("create database %s template template0 %s".formatted(name, options)).update();
        use(Backends.get().databases() + name);
    }

    private boolean findsAllWords() {
        jdbc.sql("create extension pg_trgm").update();
        return jdbc.sql("select 'Échezeaux' ilike 'éche%' and cardinality(show_trgm('부르고뉴')) > 0")
                .query(Boolean.class)
                .single();
    }

    /// A migration of a later version, with its guard.
    private void addHolidays() {
        noteMigration(1000, "1000");
        jdbc.sql("create table holiday (until timestamptz)").update();
        jdbc.sql(
                        "insert into version_guard values ('V1000', 'a holiday', 'select from holiday', '2026-03-05T04:00:12.5Z')")
                .update();
    }

    @Test
    void await_ends_with_an_error_after_the_timeout() throws Exception {
        var ended = run("await", "--winemall.migrations-await-max=1s");

        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(1);
        assertThat(ended.output())
                .contains(
                        "migrations are missing after 1 s of waiting; the first is V1__schema.sql of classpath:db/starter")
                .contains("Run this version once with winemall.migrations=only");
        assertThat(tables()).doesNotContain("outbox");
    }

    @Test
    void await_continues_once_the_schema_is_migrated() throws Exception {
        var waiting = CompletableFuture.runAsync(() -> awaitSchema(TIMEOUT));
        assertThatThrownBy(() -> waiting.get(1, SECONDS)).isInstanceOf(TimeoutException.class);

        migrate();

        assertThat(waiting).succeedsWithin(TIMEOUT);
    }

    @Test
    void await_accepts_a_newer_schema() {
        migrate();
        noteMigration(1000, "1000");

        awaitSchema(Duration.ZERO);
    }

    @Test
    void a_changed_migration_of_the_service_is_rejected() {
        migrate();
        jdbc.sql("update flyway_schema_history set checksum = checksum + 1 where version = '1'")
                .update();

        assertThatThrownBy(() -> awaitSchema(Duration.ZERO))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("created by an incompatible version");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "only"})
    void a_database_with_another_baseline_stops_the_service_and_stays_unchanged(String migrations)
            throws Exception {
        var scripts = Files.createDirectory(directory.resolve("starter"));
        Files.writeString(scripts.resolve("V1__schema.sql"), "create table other (id int);");
        Files.writeString(scripts.resolve("V2__add_name.sql"), "alter table other add name text;");
        Flyway.configure()
                .dataSource(url, USER, PASSWORD)
                .locations("filesystem:" + scripts)
                .table("flyway_schema_history_starter")
                .load()
                .migrate();
        var history = jdbc.sql("select * from flyway_schema_history_starter");
        var before = history.query().listOfRows();

        var ended = run(migrations, "--winemall.kafka.servers=127.0.0.1:1");

        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(1);
        assertThat(ended.output())
                .containsPattern("Description:\\s+The database was created by an incompatible")
                .containsPattern("Action:\\s+.*mall up --fresh");
        assertThat(tables()).containsExactlyInAnyOrder("other", "flyway_schema_history_starter");
        assertThat(history.query().listOfRows()).isEqualTo(before);
    }

    @Test
    void only_exits_with_3_for_a_database_of_format_1_until_it_may_convert_it() throws Exception {
        Flyway.configure()
                .dataSource(url, USER, PASSWORD)
                .locations("classpath:made-up/old")
                .load()
                .migrate();
        var scripts = "--spring.flyway.locations=classpath:made-up/db/migration";

        var checked = run("only", scripts);
        var converted = run("only", scripts, "--winemall.conversion-confirmed=true");

        assertThat(checked.exitCode()).as(checked.output()).isEqualTo(3);
        assertThat(checked.output()).containsPattern("Description:\\s+.*is ready to be converted");
        assertThat(converted.exitCode()).as(converted.output()).isZero();
        assertThat(tables()).containsExactlyInAnyOrder("bottle", "flyway_schema_history");
    }

    private void migrate() {
        new CheckedMigration(_ -> {}, OnlineMigration::migrate).migrate(flyway);
    }

    private void noteMigration(int rank, String version) {
        jdbc.sql(
                        """
                        insert into flyway_schema_history
                        select :rank, :version, 'of a later version', 'SQL', 'V' || :version, 1,
                               installed_by, installed_on, 1, true
                        from flyway_schema_history
                        limit 1
                        """)
                .param("rank", rank)
                .param("version", version)
                .update();
    }

    private void awaitSchema(Duration max) {
        new CheckedMigration(_ -> {}, new AwaitSchemaStrategy(max, Clock.systemUTC()))
                .migrate(flyway);
    }

    private List<String> tables() {
        return jdbc.sql("select tablename from pg_tables where schemaname = 'public'")
                .query(String.class)
                .list();
    }

    /// Runs the service in a new process until it exits.
    private Ended run(String migrations, String... more)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        var log = directory.resolve("service.log");
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:MetaspaceSize=384m",
                                "-XX:+UnlockDiagnosticVMOptions",
                                "-XX:-BytecodeVerificationRemote",
                                "-cp",
                                System.getProperty("java.class.path"),
                                SERVICE,
                                "--server.port=0",
                                "--winemall.migrations=" + migrations,
                                "--spring.datasource.url=" + url,
                                "--spring.datasource.username=" + USER,
                                "--spring.datasource.password=" + PASSWORD));
        command.addAll(List.of(more));
        var process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            process.onExit().get(TIMEOUT.toSeconds(), SECONDS);
            return new Ended(process.exitValue(), Files.readString(log));
        } finally {
            process.destroyForcibly();
        }
    }

    private record Ended(int exitCode, String output) {}
}
