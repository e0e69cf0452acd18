package com.winemall.user.member;

import static com.winemall.starter.jdbc.Rows.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.secret.RandomToken;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Tokens for links in mails. Owning the token proves access to the mailbox.
@Component
public class EmailTokens {

    /// The most tokens for one purpose that a member can have at a time, so that a stranger cannot
    /// flood a mailbox.
    private static final int PER_MEMBER_MAX = 5;

    private final JdbcClient jdbc;
    private final Clock clock;

    public EmailTokens(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// @return empty if the member has too many valid tokens
    public Optional<Secret> create(CustomerId customerId, Purpose purpose, String email) {
        var now = clock.instant();
        var token = RandomToken.next();
        int created =
                jdbc.sql(
                                """
                                insert into email_token
                                    (token_hash, customer_id, purpose, email, expires_at)
                                select :hash, :customer, :purpose, :email, :expiresAt
                                where (select count(*)
                                       from email_token
                                       where customer_id = :customer and purpose = :purpose
                                         and expires_at > :now) < :max
                                """)
                        .param("hash", Sha256.of(token.value()))
                        .param("customer", customerId.value())
                        .param("purpose", purpose.name())
                        .param("email", email)
                        .param("expiresAt", utc(now.plus(purpose.lifetime)))
                        .param("now", utc(now))
                        .param("max", PER_MEMBER_MAX)
                        .update();
        return created == 1 ? Optional.of(token) : Optional.empty();
    }

    /// @throws ProblemException `INVALID_LINK`
    EmailToken find(Secret token, Purpose purpose) {
        return jdbc.sql(
                        """
                        select customer_id, email
                        from email_token
                        where token_hash = :hash and purpose = :purpose and expires_at > :now
                        """)
                .param("hash", Sha256.of(token.value()))
                .param("purpose", purpose.name())
                .param("now", utc(clock.instant()))
                .query(EmailToken.class)
                .optional()
                .orElseThrow(() ->
                        new ProblemException(
                                UserProblem.INVALID_LINK,
                                "It has expired or has been used; request a new one"));
    }

    /// Invalidates all links of a member whose address or password has changed.
    void deleteAll(CustomerId customerId) {
        jdbc.sql("delete from email_token where customer_id = :customer")
                .param("customer", customerId.value())
                .update();
    }

    @Scheduled(fixedDelayString = "10m", initialDelayString = "1m")
    void deleteExpired() {
        jdbc.sql("delete from email_token where expires_at <= :now")
                .param("now", utc(clock.instant()))
                .update();
    }

    /// What a link does.
    public enum Purpose {
        CONFIRM_EMAIL(Duration.ofDays(1)),
        RESET_PASSWORD(Duration.ofHours(1)),
        CLAIM_ACCOUNT(Duration.ofDays(7));

        private final Duration lifetime;

        Purpose(Duration lifetime) {
            this.lifetime = lifetime;
        }

        Duration lifetime() {
            return lifetime;
        }
    }

    /// @param email where the link was sent
    record EmailToken(UUID customerId, String email) {}
}
