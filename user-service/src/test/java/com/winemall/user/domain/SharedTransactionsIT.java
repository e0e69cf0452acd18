package com.winemall.user.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.winemall.contracts.Language;
import com.winemall.starter.Outage;
import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.tokens.Role;
import com.winemall.user.UserServiceTest;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// Hibernate and `JdbcClient` in one transaction, with the defaults that all services share.
@UserServiceTest
class SharedTransactionsIT {

    private final UserRepository users;
    private final JdbcClient jdbc;
    private final TransactionOperations transaction;

    SharedTransactionsIT(UserRepository users, JdbcClient jdbc, TransactionOperations transaction) {
        this.users = users;
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    @Test
    void sql_sees_a_flushed_entity_and_both_roll_back_together() {
        var user = aUser("Anna");
        var commits = new AtomicInteger();

        transaction.executeWithoutResult(status -> {
            users.saveAndFlush(user);
            AfterCommit.run(commits::incrementAndGet);
            assertThat(endPeriodOf(user.getId())).isEqualTo(1);
            status.setRollbackOnly();
        });

        assertThat(users.findOneById(user.getId())).isEmpty();
        assertThat(commits).hasValue(0);
    }

    @Test
    void an_entity_does_not_overwrite_a_column_that_sql_has_changed() {
        var id = users.saveAndFlush(aUser("Anna")).getId();

        transaction.executeWithoutResult(_ -> {
            var user = users.findLockedById(id).orElseThrow();
            endPeriodOf(id);
            user.changeProfile("Bora", Language.KOREAN);
            users.saveAndFlush(user);
        });

        assertThat(users.findOneById(id).orElseThrow().period().until()).isNotNull();
    }

    @Test
    void a_locked_user_keeps_out_other_changes_but_not_foreign_keys() {
        var id = users.saveAndFlush(aUser("Anna")).getId();

        transaction.executeWithoutResult(_ -> {
            assertThat(users.findLockedById(id)).isPresent();

            assertThat(onOtherThread(() -> canLock(id, "no key update"))).isFalse();
            assertThat(onOtherThread(() -> canLock(id, "key share"))).isTrue();
        });
    }

    @Test
    void a_connection_that_is_lost_at_any_step_of_a_transaction_is_an_outage() {
        var id = users.saveAndFlush(aUser("Anna")).getId();
        List<Consumer<User>> nextSteps =
                List.of(
                        _ -> users.findLockedById(id),
                        _ -> endPeriodOf(id),
                        user -> user.changePassword("flushed by the commit"),
                        _ -> {});

        for (var step : nextSteps) {
            var failure =
                    catchThrowable(() ->
                            transaction.executeWithoutResult(_ -> {
                                var user = users.findLockedById(id).orElseThrow();
                                loseConnection();
                                step.accept(user);
                            }));

            assertThat(failure).matches(Outage::isCauseOf);
        }
    }

    @Test
    void a_rejected_row_is_no_outage_and_its_exception_has_no_address() {
        var batch = List.of(aUser("Anna"), aUser(""));

        var failure = catchThrowable(() -> users.saveAllAndFlush(batch));

        assertThat(failure).isInstanceOf(DataIntegrityViolationException.class);
        assertThat(Outage.isCauseOf(failure)).isFalse();
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            assertThat(cause).hasMessageNotContaining("example.test");
        }
    }

    @Test
    void the_constraint_rejects_an_address_that_was_not_claimed() {
        var first = users.saveAndFlush(aUser("Anna"));
        var second = aUser("Bora", first.email());

        assertThatThrownBy(() -> EmailTakenException.translate(() -> users.saveAndFlush(second)))
                .isInstanceOf(EmailTakenException.class);
    }

    private static User aUser(String name) {
        return aUser(name, UUID.randomUUID() + "@example.test");
    }

    private static User aUser(String name, String email) {
        var newUser =
                new NewUser(
                        new EmailAddress(email),
                        name,
                        "hash",
                        Language.ENGLISH,
                        Role.CUSTOMER,
                        false);
        return new User(UUID.randomUUID(), newUser, Instant.EPOCH);
    }

    private int endPeriodOf(UUID id) {
        return jdbc.sql("update user_account set period_until = now() where id = ?")
                .param(id)
                .update();
    }

    private boolean canLock(UUID id, String mode) {
        return jdbc.sql("select id from user_account where id = ? for " + mode + " skip locked")
                .param(id)
                .query(UUID.class)
                .optional()
                .isPresent();
    }

    /// Ends the server's process for the current transaction, and waits until it is gone.
    private void loseConnection() {
        int process = jdbc.sql("select pg_backend_pid()").query(Integer.class).single();
        var terminate = jdbc.sql("select pg_terminate_backend(?, 10000)").param(process);
        assertThat(onOtherThread(() -> terminate.query(Boolean.class).single())).isTrue();
    }

    /// Runs a query on another thread, and so outside of the current transaction.
    private static boolean onOtherThread(Supplier<Boolean> query) {
        return CompletableFuture.supplyAsync(query).join();
    }
}
