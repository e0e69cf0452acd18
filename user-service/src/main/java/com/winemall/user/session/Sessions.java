package com.winemall.user.session;

import static com.winemall.starter.jdbc.Rows.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.FreshIds;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.timer.KeepsRows;
import com.winemall.starter.timer.OldRows;
import com.winemall.starter.web.SecurityLog;
import com.winemall.user.secret.RandomToken;
import com.winemall.user.secret.ServiceSecret;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Logins, each kept alive by refresh tokens. A refresh token is used once: using it spends it and
/// issues its successor. If a spent token is used again, one of the two users stole it; the whole
/// login, a row of `refresh_family`, is then ended. [Revocations] lists each login that has ended,
/// so its access tokens end with it.
@Component
public class Sessions implements KeepsRows {

    private static final Logger log = LoggerFactory.getLogger(Sessions.class);
    private static final Duration REPEATABLE_FOR = Duration.ofSeconds(30);

    /// How long each refresh token is valid.
    public static final Duration TOKEN_LIFETIME = Duration.ofDays(30);

    /// When a login at a provider took place. Only its first access token has this claim.
    public static final String PROVIDER_LOGIN_CLAIM = "provider_login";

    private final JdbcClient jdbc;
    private final FreshIds ids;
    private final Revocations revocations;
    private final ServiceSecret secret;
    private final Clock clock;

    Sessions(
            JdbcClient jdbc,
            FreshIds ids,
            Revocations revocations,
            ServiceSecret secret,
            Clock clock) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.revocations = revocations;
        this.secret = secret;
        this.clock = clock;
    }

    /// Starts a login.
    ///
    /// @param provider null for a login with a password
    @Transactional(propagation = Propagation.MANDATORY)
    public Session open(CustomerId customerId, @Nullable String provider) {
        var loginId = ids.next();
        var now = clock.instant();
        jdbc.sql(
                        """
                        insert into refresh_family (id, customer_id, provider, created_at)
                        values (:id, :customer, :provider, :now)
                        """)
                .param("id", loginId)
                .param("provider", provider)
                .param("customer", customerId.value())
                .param("now", utc(now))
                .update();
        var token = RandomToken.next();
        addToken(loginId, token, now);
        return new Session(loginId, now, now, provider, token);
    }

    /// Exchanges a refresh token for its successor. A refusal is returned and not thrown, because
    /// the transaction must commit if it has ended the login.
    ///
    /// @param repeatable whether the login's last spent token still gets its successor for a while,
    ///   for clients that did not receive the response
    @Transactional
    public Renewal renew(Secret token, boolean repeatable) {
        var now = clock.instant();
        var found = find(token, " for update of token");
        if (found == null) {
            return new Renewal.NotValid();
        }
        var successor = successorOf(token);
        if (found.spentAt() == null) {
            if (found.endedBecause() != null || !found.expiresAt().isAfter(now)) {
                return found.endedBecause() == Reason.REUSED
                        ? new Renewal.Reused()
                        : new Renewal.NotValid();
            }
            spend(token, now);
            addToken(found.loginId(), successor, now);
            return found.renewedBy(successor, now);
        }
        if (repeatable
                && found.endedBecause() == null
                && found.spentAt().plus(REPEATABLE_FOR).isAfter(now)
                && isUnspent(successor)) {
            return found.renewedBy(successor, now);
        }
        if (end("id = :key", found.loginId(), Reason.REUSED)) {
            log.atWarn()
                    .addKeyValue("customerId", found.customerId())
                    .log("refresh token reused; login ended");
        }
        return new Renewal.Reused();
    }

    /// Ends the login of a refresh token, if there is one.
    @Transactional
    public void end(Secret token) {
        var found = find(token, "");
        if (found != null && end("id = :key", found.loginId(), Reason.LOGGED_OUT)) {
            SecurityLog.about(found.customerId())
                    .addKeyValue("loginId", found.loginId())
                    .log("login ended");
        }
    }

    /// Whether a new password has ended the login of this refresh token.
    public boolean isEndedByNewPassword(Secret token) {
        var found = find(token, "");
        return found == null || found.endedBecause() == Reason.PASSWORD_CHANGED;
    }

    /// Ends all logins of a member whose password changes, and revokes their access tokens.
    ///
    /// @param version of the member before the new password is stored
    @Transactional(propagation = Propagation.MANDATORY)
    public void endAll(CustomerId customerId, long version) {
        revocations.revoke(customerId, version);
        end("customer_id = :key", customerId.value(), Reason.PASSWORD_CHANGED);
    }

    /// Ends the logins of a locked member.
    ///
    /// @param kept the id of the login that goes on; null to end all
    @Transactional(propagation = Propagation.MANDATORY)
    public void endAllBut(@Nullable String kept, CustomerId customerId) {
        jdbc.sql(
                        """
                        update refresh_family
                        set ended_at = :now, ended_because = 'LOGGED_OUT'
                        where ended_at is null
                          and customer_id = :customer
                          and id is distinct from :kept::uuid
                        """)
                .param("customer", customerId.value())
                .param("kept", kept)
                .param("now", utc(clock.instant()))
                .update();
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void endAllFrom(String provider, CustomerId customerId) {
        jdbc.sql(
                        """
                        update refresh_family
                        set ended_at = :now, ended_because = 'LOGGED_OUT'
                        where ended_at is null and customer_id = :customer and provider = :provider
                        """)
                .param("customer", customerId.value())
                .param("provider", provider)
                .param("now", utc(clock.instant()))
                .update();
    }

    /// Ends the logins that began at any provider.
    @Transactional(propagation = Propagation.MANDATORY)
    public void endAllFromProviders(CustomerId customerId) {
        end("provider is not null and customer_id = :key", customerId.value(), Reason.LOGGED_OUT);
    }

    /// The logins of the last month, newest first.
    public List<Login> of(CustomerId customerId) {
        return jdbc.sql(
                        """
                        select created_at as at, ended_at, provider
                        from refresh_family
                        where customer_id = :customer
                        order by created_at desc
                        """)
                .param("customer", customerId.value())
                .query(new SimplePropertyRowMapper<>(Login.class))
                .list();
    }

    @Override
    public List<OldRows> oldRows() {
        return List.of(
                OldRows.in("refresh_token", "expires_at <= :before", Duration.ZERO),
                OldRows.in(
                        "refresh_family",
"""
created_at <= :before
and not exists (select from refresh_token where family_id = refresh_family.id)
""",
                        TOKEN_LIFETIME));
    }

    /// @param logins a condition on the logins that end
    /// @return whether there were any
    private boolean end(String logins, Object key, Reason reason) {
        return jdbc.sql(
                                """
                                update refresh_family
                                set ended_at = :now, ended_because = :reason
                                where ended_at is null and
                                """
                                        + logins)
                        .param("key", key)
                        .param("reason", reason.name())
                        .param("now", utc(clock.instant()))
                        .update()
                > 0;
    }

    /// @param lock appended to the query
    private @Nullable Found find(Secret token, String lock) {
        return jdbc.sql(
                        """
                        select family.id as login_id, family.customer_id, family.ended_because,
                               family.provider, family.created_at, token.spent_at, token.expires_at
                        from refresh_token token
                        join refresh_family family on family.id = token.family_id
                        where token.token_hash = :hash
                        """
                                + lock)
                .param("hash", Sha256.of(token.value()))
                .query(Found.class)
                .optional()
                .orElse(null);
    }

    private void spend(Secret token, Instant now) {
        jdbc.sql("update refresh_token set spent_at = :now where token_hash = :hash")
                .param("hash", Sha256.of(token.value()))
                .param("now", utc(now))
                .update();
    }

    /// This needs a statement of its own, because the statement that waited for the row's lock does
    /// not see what the other transaction has inserted.
    private boolean isUnspent(Secret token) {
        var found = find(token, "");
        return found != null && found.spentAt() == null;
    }

    /// The successor is derived from the token, so that a repeated request gets the same one
    /// although no token is stored in the clear.
    private Secret successorOf(Secret token) {
        var bytes = secret.hmac(ServiceSecret.Purpose.REFRESH_TOKENS, token.value());
        return new Secret(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
    }

    private void addToken(UUID loginId, Secret token, Instant now) {
        jdbc.sql(
                        """
                        insert into refresh_token (token_hash, family_id, issued_at, expires_at)
                        values (:hash, :family, :now, :expiresAt)
                        """)
                .param("hash", Sha256.of(token.value()))
                .param("family", loginId)
                .param("now", utc(now))
                .param("expiresAt", utc(now.plus(TOKEN_LIFETIME)))
                .update();
    }

    /// The result of using a refresh token.
    public sealed interface Renewal {

        record Renewed(CustomerId customerId, Session session) implements Renewal {}

        /// A token of this login has been used twice, so it may be stolen: the login has ended.
        record Reused() implements Renewal {}

        /// The token is unknown or expired, or its login has ended.
        record NotValid() implements Renewal {}
    }

    public record Login(Instant at, @Nullable Instant endedAt, @Nullable String provider) {}

    private enum Reason {
        REUSED,
        LOGGED_OUT,
        PASSWORD_CHANGED
    }

    private record Found(
            UUID loginId,
            CustomerId customerId,
            @Nullable Reason endedBecause,
            @Nullable String provider,
            Instant createdAt,
            @Nullable Instant spentAt,
            Instant expiresAt) {

        Renewal renewedBy(Secret successor, Instant now) {
            return new Renewal.Renewed(
                    customerId, new Session(loginId, createdAt, now, provider, successor));
        }
    }
}
