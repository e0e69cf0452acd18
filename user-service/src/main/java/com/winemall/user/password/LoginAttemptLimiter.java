package com.winemall.user.password;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.user.EmailSyntax;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.web.RetryLaterException;
import com.winemall.user.UserProblem;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Slows down password guessing. Failures are counted for an email address and a client together,
/// so that an attacker elsewhere does not lock the owner out. From the fifth failure in a row on,
/// that client has to wait before its next attempt, twice as long each time.
///
/// Passwords are compared concurrently, before their attempts are counted. If the wait has begun by
/// the time a comparison ends, the attempt is rejected without revealing its result. So parallel
/// attempts get no more responses than sequential ones.
@Component
public class LoginAttemptLimiter implements RetentionPolicyProvider {

    private static final Logger log = LoggerFactory.getLogger(LoginAttemptLimiter.class);

    private static final int FAILURES_BEFORE_WAIT = 5;
    private static final Duration FIRST_WAIT = Duration.ofSeconds(30);
    private static final Duration WAIT_MAX = Duration.ofMinutes(15);
    private static final Duration RETENTION = Duration.ofHours(24);

    private final JdbcClient jdbc;
    private final Clock clock;

    LoginAttemptLimiter(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// @param client the client's network; see [com.winemall.starter.web.ClientNetwork]
    /// @throws RetryLaterException if the client has to wait before its next attempt
    public void check(String email, String client) {
        var now = clock.instant();
        jdbc.sql(
                        """
                        select locked_until
                        from password_guess
                        where address_hash = :key and locked_until > :now
                        """)
                .param("key", key(email, client))
                .param("now", utc(now))
                .query(OffsetDateTime.class)
                .optional()
                .ifPresent(until -> {
                    throw locked(Duration.between(now, until.toInstant()));
                });
    }

    /// Counts a wrong password.
    ///
    /// @throws RetryLaterException if the wait began while the password was compared
    public void failed(String email, String client) {
        var now = clock.instant();
        var hasToWait =
                jdbc.sql(
                                """
                                insert into password_guess as guess (address_hash, failures, last_at)
                                values (:key, 1, :now)
                                on conflict (address_hash) do update
                                set failures = guess.failures + 1,
                                    locked_until = case when guess.failures + 1 >= :free then
                                        :now::timestamptz + interval '1 second' * least(
                                            :firstWait * 2 ^ least(guess.failures + 1 - :free, 10),
                                            :waitMax) end,
                                    last_at = :now
                                where guess.locked_until is null or guess.locked_until <= :now
                                returning locked_until is not null
                                """)
                        .param("key", key(email, client))
                        .param("free", FAILURES_BEFORE_WAIT)
                        .param("firstWait", FIRST_WAIT.toSeconds())
                        .param("waitMax", WAIT_MAX.toSeconds())
                        .param("now", utc(now))
                        .query(Boolean.class)
                        .optional();
        if (hasToWait.isEmpty()) {
            check(email, client);
            throw locked(Duration.ZERO);
        }
        if (hasToWait.get()) {
            log.info("login slowed down after repeated wrong passwords");
        }
    }

    /// Counts a password that is chosen for an unconfirmed address. Logging in with it would open
    /// another account with that address and password, so it is a guess, too. It has its own count,
    /// so that it does not lock the login.
    ///
    /// @throws RetryLaterException if the client has to wait
    public void passwordChosen(String email, String client) {
        failed(email, "new password " + client);
    }

    /// Clears the failures after a right password. It runs in the transaction of the action that
    /// the password allows.
    ///
    /// @throws RetryLaterException if the wait began while the password was compared
    @Transactional(propagation = Propagation.MANDATORY)
    public void succeeded(String email, String client) {
        var now = clock.instant();
        jdbc.sql("delete from password_guess where address_hash = :key returning locked_until")
                .param("key", key(email, client))
                .query((row, _) -> Optional.ofNullable(row.getObject(1, OffsetDateTime.class)))
                .optional()
                .flatMap(until -> until.map(OffsetDateTime::toInstant))
                .filter(now::isBefore)
                .ifPresent(until -> {
                    // The rollback restores the row.
                    throw locked(Duration.between(now, until));
                });
    }

    /// Ends the client's wait: its user has proved access to the mailbox.
    public void reset(String email, String client) {
        jdbc.sql("delete from password_guess where address_hash = :key")
                .param("key", key(email, client))
                .update();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(RetentionPolicy.forTable("password_guess", "last_at < :before", RETENTION));
    }

    private static RetryLaterException locked(Duration remaining) {
        return new RetryLaterException(UserProblem.LOGIN_LOCKED, remaining);
    }

    /// The key is hashed, because people sometimes type their password into the address field. All
    /// spellings of an address share it, or each would have its own guesses.
    private static byte[] key(String email, String client) {
        return Sha256.of(EmailSyntax.keyOf(email) + "\n" + client);
    }
}
