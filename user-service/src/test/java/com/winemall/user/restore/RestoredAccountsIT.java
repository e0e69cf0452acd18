package com.winemall.user.restore;

import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.user.Api;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionOperations;

/// Runs the SQL of Compose's restore on this service's schema. The replaced database is a
/// transaction that is rolled back.
@UserServiceTest
class RestoredAccountsIT {

    private static final Path SCRIPTS = Path.of("../deploy/compose/pgbackrest");

    private final Api api;
    private final JdbcTemplate jdbc;
    private final TransactionOperations transaction;
    private final String readAccounts = Files.readString(SCRIPTS.resolve("read-accounts.sql"));
    private final String keepAccounts = Files.readString(SCRIPTS.resolve("keep-accounts.sql"));
    @AutoClose private final UserEvents events;

    RestoredAccountsIT(Api api, JdbcTemplate jdbc, TransactionOperations transaction)
            throws IOException {
        this.api = api;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.events = new UserEvents(JdbcClient.create(jdbc));
    }

    @Test
    void deletions_passwords_addresses_and_revocations_outlast_a_restore() {
        var deleted = api.confirmed(api.aUser());
        var moved = api.confirmed(api.aUser());
        var other = api.aUser();
        var untouched = api.aUser();
        var key = Map.of("name", "Till", "roles", List.of("CELLAR"));
        var keyId = api.post("/api/keys", key, bearer(api.administratorToken())).text("id");

        var replaced =
                replacedDatabase(
                        """
                        delete from user_account where id = '%1$s';
                        update user_change set changed_at = changed_at + interval '1 second' where id = '%1$s';
                        update user_account set email = '%2$s', confirmed_mailbox = '%2$s', version = version + 1
                        where id = '%3$s';
                        update user_account set password_hash = 'newer', version = version + 1 where id = '%4$s';
                        delete from email_token where customer_id = '%4$s';
                        update refresh_family set ended_at = now(), end_reason = 'PASSWORD_CHANGED'
                        where customer_id = '%4$s';
                        insert into two_factor (customer_id, secret, confirmed) values ('%4$s', 'secret', true);
                        update api_key set revoked_at = now(), revoked_by = 'Kim' where id = '%5$s'
                        """
                                .formatted(
                                        deleted.id(),
                                        deleted.email(),
                                        moved.id(),
                                        other.id(),
                                        keyId));
        restore(replaced, _ -> assertThat(count("database_data_loss")).isZero());

        assertThat(count("user_account where id = ?::uuid", deleted.id())).isZero();
        assertThat(api.profileOf(deleted.email()).get("id").asString()).isEqualTo(moved.id());
        assertThat(count("user_account where id = ?::uuid and password_hash = 'newer'", other.id()))
                .isOne();
        assertThat(count("two_factor where customer_id = ?::uuid and confirmed", other.id()))
                .isOne();
        assertThat(count("email_token where customer_id = ?::uuid", other.id())).isZero();
        assertThat(api.refresh(other.refreshToken()).status()).isEqualTo(401);
        assertThat(count("api_key where id = ?::uuid and revoked_by = 'Kim'", keyId)).isOne();
        assertThat(count("email_token where customer_id = ?::uuid", untouched.id())).isOne();
        assertThat(api.refresh(untouched.refreshToken()).status()).isEqualTo(200);

        await().until(() -> count("restored_account") == 0);
        assertThat(events.about(deleted.id()).getLast())
                .isInstanceOfSatisfying(
                        CustomerDeleted.class,
                        it ->
                                assertThat(Objects.requireNonNull(it.contact()).email())
                                        .isEqualTo(deleted.email()));
        assertThat(events.about(moved.id()).getLast())
                .isInstanceOfSatisfying(
                        CustomerChanged.class,
                        it -> assertThat(it.email()).isEqualTo(deleted.email()));
    }

    @Test
    void an_account_that_sql_has_deleted_comes_back_and_counts_as_a_data_loss() {
        var user = api.aUser();
        var replaced =
                replacedDatabase("delete from user_account where id = '%s'".formatted(user.id()));

        restore(
                replaced,
                restore -> {
                    assertThat(count("user_account where id = ?::uuid", user.id())).isOne();
                    assertThat(count("database_data_loss")).isOne();
                    restore.setRollbackOnly();
                });
    }

    @Test
    void a_replaced_database_without_an_administrator_is_not_trusted() {
        var replaced = replacedDatabase("update user_account set role = 'CUSTOMER'");

        assertThatThrownBy(() -> restore(replaced, _ -> {}))
                .rootCause()
                .hasMessageContaining("no administrator");
    }

    @Test
    void a_replaced_database_that_is_older_than_the_restored_one_is_not_trusted() {
        var replaced = replacedDatabase("update database_heartbeat set written_at = '2020-01-01'");

        assertThatThrownBy(() -> restore(replaced, _ -> {}))
                .rootCause()
                .hasMessageContaining("older than the restored one");
    }

    /// The heartbeat is ahead of those that the running service writes meanwhile.
    private String replacedDatabase(String laterChanges) {
        return transaction.execute(status -> {
            status.setRollbackOnly();
            jdbc.execute(
                    "insert into database_heartbeat values (gen_random_uuid(), 'TEST', 1, now() + interval '1 hour')");
            jdbc.execute(laterChanges);
            return Objects.requireNonNull(
                    jdbc.queryForObject(
                            "select jsonb_agg(it)::text from (" + readAccounts + ") it",
                            String.class));
        });
    }

    private void restore(String replaced, Consumer<TransactionStatus> beforeCommit) {
        transaction.executeWithoutResult(status -> {
            jdbc.execute(
                    "create temporary table replaced (source text, content jsonb) on commit drop");
            jdbc.update(
                    "insert into replaced select * from jsonb_populate_recordset(null::replaced, ?::jsonb)",
                    replaced);
            jdbc.execute(keepAccounts);
            beforeCommit.accept(status);
        });
    }

    private int count(String rows, Object... parameters) {
        return Objects.requireNonNull(
                jdbc.queryForObject("select count(*) from " + rows, Integer.class, parameters));
    }
}
