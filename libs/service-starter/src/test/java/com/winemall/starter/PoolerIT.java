package com.winemall.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.CustomerId;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.test.Backends;
import com.winemall.test.BackendsInitializer;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestTokens;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// A service behind PgBouncer either loses no confirmed write, or does not start.
@NeedsBackends
@Tag("nightly")
class PoolerIT {

    private final String database = Backends.get().freshDatabase();
    private final JdbcClient direct =
            JdbcClient.create(new DriverManagerDataSource(database, "postgres", "postgres"));

    @TempDir private Path directory;

    @Test
    void in_transaction_mode_the_service_does_not_start_and_names_the_setting() throws Exception {
        try (var pooler = new PgBouncer(database, directory, "pool_mode = transaction")) {
            assertThatThrownBy(() -> startBehind(pooler).close())
                    .rootCause()
                    .hasMessageContaining("behind a connection pooler")
                    .isInstanceOfSatisfying(
                            InvalidSettingException.class,
                            e ->
                                    assertThat(e.action())
                                            .contains(
                                                    "winemall.postgres.address",
                                                    "pool_mode = session"));
        }

        assertThat(
                        direct.sql("select tablename from pg_tables where schemaname = 'public'")
                                .query(String.class)
                                .list())
                .isEmpty();
    }

    /// Every other request is rolled back, so that the connections prepare COMMIT and ROLLBACK
    /// under different names.
    @Test
    void in_session_mode_exactly_the_confirmed_writes_are_stored() throws Exception {
        try (var pooler = new PgBouncer(database, directory, "pool_mode = session");
                var service = startBehind(pooler)) {
            var customer =
                    Http.at(((WebServerApplicationContext) service).getWebServer().getPort())
                            .withToken(TestTokens.customer(new CustomerId(UUID.randomUUID())));
            var missingRow = ",\"after\":\"%s\"".formatted(UUID.randomUUID());

            var requests =
                    IntStream.range(0, 60)
                            .mapToObj(i ->
                                    customer.with("Idempotency-Key", "key-" + i)
                                            .postAsync(
                                                    "/effects",
                                                    "{\"note\":\"n\",\"quantity\":1%s}"
                                                            .formatted(
                                                                    i % 2 == 0 ? "" : missingRow)))
                            .toList();

            var confirmed =
                    requests.stream()
                            .map(CompletableFuture::join)
                            .filter(response -> response.status() == 201)
                            .map(response -> response.json().get("id").asString())
                            .toList();
            assertThat(direct.sql("select order_id::text from effect").query(String.class).list())
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(confirmed);
        }
    }

    /// This is the reason for the rejection, without any code of ours. It was seen with pgjdbc
    /// 42.7.14 and PgBouncer 1.18.0. In pgjdbc, `PgConnection.executeTransactionCommand` prepares
    /// COMMIT and ROLLBACK under a name unless `prepareThreshold` is 0, and
    /// `QueryExecutorImpl.sendParse` counts these names from `S_1` on each connection. PgBouncer
    /// translates names only since 1.21, and only if `max_prepared_statements` is above 0, which is
    /// the default since 1.24.
    @Test
    void in_transaction_mode_the_drivers_commit_can_roll_back_without_an_error() throws Exception {
        direct.sql("create table sold (bottle text)").update();
        var settings =
                "pool_mode = transaction"
                        + (PgBouncer.translatesNames() ? "\nmax_prepared_statements = 0" : "");
        try (var pooler = new PgBouncer(database, directory, settings);
                var anna = pooler.connect();
                var bert = pooler.connect()) {
            anna.setAutoCommit(false);
            bert.setAutoCommit(false);
            sell(anna, "first");
            sell(bert, "declined");
            anna.commit();
            bert.rollback();

            // The pooler hands out the session that was used last, in which S_1 is Bert's ROLLBACK.
            sell(anna, "second");
            anna.commit();
        }

        assertThat(direct.sql("select bottle from sold").query(String.class).list())
                .containsExactly("first");
    }

    private static void sell(Connection connection, String bottle) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("insert into sold values ('" + bottle + "')");
        }
    }

    private static ConfigurableApplicationContext startBehind(PgBouncer pooler) {
        return new SpringApplicationBuilder(TestService.class)
                .initializers(
                        new BackendsInitializer(),
                        context ->
                                TestPropertyValues.of("spring.datasource.url=" + pooler.url())
                                        .applyTo(context))
                .run(
                        "--server.port=0",
                        "--spring.application.name=pooled-service",
                        "--test.topics.prefix=pooled.");
    }
}
