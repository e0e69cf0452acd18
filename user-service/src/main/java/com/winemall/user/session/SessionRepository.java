package com.winemall.user.session;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlArrays;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.web.SecurityLog;
import com.winemall.user.secret.RandomToken;
import com.winemall.user.secret.ServiceSecret;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/// Logins, each kept alive by refresh tokens. A refresh token is used once: using it spends it and
/// issues its successor. If a spent token is used again, one of the two users stole it; the whole
/// login, a row of `refresh_family`, is then ended. [RevocationRepository] lists each login that
/// has ended, so its access tokens end with it. Only a browser's retry does not count as reuse; see
/// [Use].
@Component
public class SessionRepository implements RetentionPolicyProvider {

    private static final Logger log = LoggerFactory.getLogger(SessionRepository.class);
    private static final Duration RETRY_GRACE_PERIOD = Duration.ofSeconds(30);
    private static final int USER_AGENT_MAX = 256;

    /// A login that was not refreshed for this long has no valid access token.
    private static final Duration IDLE_LOGIN_AGE = Duration.ofHours(1);

    /// How long each refresh token is valid.
    public static final Duration TOKEN_LIFETIME = Duration.ofDays(30);

    /// When a login at a provider took place. Only its first access token has this claim.
    public static final String PROVIDER_LOGIN_CLAIM = "provider_login";

    private final JdbcClient jdbc;
    private final IdGenerator ids;
    private final RevocationRepository revocations;
    private final ServiceSecret secret;
    private final Clock clock;

    SessionRepository(
            JdbcClient jdbc,
            IdGenerator ids,
            RevocationRepository revocations,
            ServiceSecret secret,
            Clock clock) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.revocations = revocations;
        this.secret = secret;
        this.clock = clock;
    }

    /// Starts a login for the current request.
    ///
    /// @param provider the provider ID; null for a login with a password or a passkey
    /// @param replaced the refresh token that the browser has had so far
    @Transactional(propagation = Propagation.MANDATORY)
    public Session open(
            CustomerId customerId, @Nullable String provider, @Nullable Secret replaced) {
        var guest = replaced == null ? null : guestOf(replaced);
        return open(List.of(new NewLogin(customerId, provider, userAgent(), guest))).getFirst();
    }

    /// Returns the unconfirmed customer of a login, or else the one that its browser was before.
    /// The login may have ended, because proving a mailbox ends those of its unconfirmed accounts.
    private @Nullable CustomerId guestOf(Secret refreshToken) {
        return jdbc.sql(
                        """
                        select guest_id
                        from refresh_token token
                        join refresh_family family on family.id = token.family_id
                        join user_account account on account.id = family.customer_id
                        cross join lateral (
                            select case when email_confirmed then former_guest_id else account.id end as guest_id) browser
                        where token_hash = :hash and expires_at > :now and guest_id is not null
                          and end_reason is distinct from 'REUSED'
                        """)
                .param("hash", hashOf(refreshToken))
                .param("now", utc(clock.instant()))
                .query(RecordMapper.column(CustomerId.class))
                .optional()
                .orElse(null);
    }

    /// Starts logins with one statement.
    ///
    /// @return one session for each login
    @Transactional(propagation = Propagation.MANDATORY)
    public List<Session> open(List<NewLogin> logins) {
        var now = clock.instant();
        var sessions =
                logins.stream()
                        .map(it ->
                                new Session(
                                        ids.next(),
                                        now,
                                        now,
                                        it.provider(),
                                        RandomToken.next(),
                                        it.formerGuestId()))
                        .toList();
        jdbc.sql(
                        """
                        with family as (
                            insert into refresh_family (id, customer_id, provider, created_at, user_agent, former_guest_id)
                            select id, customer_id, provider, :now, left(user_agent, :userAgentMax), former_guest_id
                            from unnest(:ids::uuid[], :customers::uuid[], :providers::text[], :userAgents::text[], :guests::uuid[])
                                 login (id, customer_id, provider, user_agent, former_guest_id))
                        insert into refresh_token (token_hash, family_id, issued_at, expires_at)
                        select token_hash, family_id, :now, :expiresAt
                        from unnest(:hashes::bytea[], :ids::uuid[]) token (token_hash, family_id)
                        """)
                .param("ids", SqlArrays.texts(sessions, Session::id))
                .param("customers", SqlArrays.texts(logins, NewLogin::customerId))
                .param("providers", SqlArrays.texts(logins, NewLogin::provider))
                .param("userAgents", SqlArrays.texts(logins, NewLogin::userAgent))
                .param("userAgentMax", USER_AGENT_MAX)
                .param("guests", SqlArrays.texts(logins, NewLogin::formerGuestId))
                .param("hashes", SqlArrays.bytes(sessions, it -> hashOf(it.refreshToken())))
                .param("now", utc(now))
                .param("expiresAt", utc(now.plus(TOKEN_LIFETIME)))
                .update();
        return sessions;
    }

    private static @Nullable String userAgent() {
        return RequestContextHolder.getRequestAttributes()
                        instanceof ServletRequestAttributes current
                ? current.getRequest().getHeader(HttpHeaders.USER_AGENT)
                : null;
    }

    /// Exchanges refresh tokens for their successors, with the same few statements for any number
    /// of them. A rejection is returned and not thrown, because the transaction must commit if it
    /// has ended a login.
    ///
    /// @return one result for each use
    @Transactional(propagation = Propagation.MANDATORY)
    public List<RefreshResult> refresh(List<Use> uses) {
        var now = clock.instant();
        var tokens = find(uses.stream().map(Use::token).toList(), " for update of token");
        // This needs a statement of its own, because the statement that waited for a row's lock
        // does not see what the other transaction has inserted.
        var successors =
                find(
                        tokens.entrySet().stream()
                                .filter(it -> it.getValue().spentAt() != null)
                                .map(it -> successorOf(it.getKey()))
                                .toList(),
                        "");
        Map<Secret, Exchange> exchanges = new HashMap<>();
        List<RefreshResult> refreshes = new ArrayList<>();
        for (var use : uses) {
            var found = tokens.get(use.token());
            var successor = successorOf(use.token());
            if (found == null) {
                refreshes.add(new RefreshResult.NotValid());
            } else if (found.spentAt() != null) {
                boolean isRetry = found.isRetriedBy(use, successors.get(successor), now);
                refreshes.add(isRetry ? found.refreshedBy(successor, now) : reused(found));
            } else if (found.endReason() != null || !found.expiresAt().isAfter(now)) {
                refreshes.add(found.rejection());
            } else {
                boolean isFirst =
                        exchanges.putIfAbsent(use.token(), new Exchange(use, successor)) == null;
                refreshes.add(
                        isFirst || use.retryable()
                                ? found.refreshedBy(successor, now)
                                : reused(found));
            }
        }
        exchange(List.copyOf(exchanges.values()), now);
        return refreshes;
    }

    private RefreshResult reused(StoredToken found) {
        if (found.endReason() == null && endInBatch(found.loginId(), Reason.REUSED)) {
            log.atWarn()
                    .addKeyValue("customerId", found.customerId())
                    .log("refresh token reused; login ended");
        }
        return new RefreshResult.Reused();
    }

    /// Ends a login that [may not be refreshed][Session#isRefreshable].
    @Transactional(propagation = Propagation.MANDATORY)
    public void expire(CustomerId customerId, Session session) {
        if (endInBatch(session.id(), Reason.LOGGED_OUT)) {
            log.atInfo()
                    .addKeyValue("customerId", customerId)
                    .addKeyValue("loginId", session.id())
                    .log("login expired");
        }
    }

    /// The few batches that end logins run one at a time, so that they cannot deadlock. Sorting
    /// would not do, because a batch ends its stolen logins before it knows which others have
    /// expired.
    private boolean endInBatch(UUID loginId, Reason reason) {
        jdbc.sql("select pg_advisory_xact_lock(hashtext('ending logins'))").query().singleRow();
        return end("id = :key", loginId, reason);
    }

    /// Ends the login of a refresh token, if there is one.
    @Transactional
    public void end(Secret token) {
        var found = find(List.of(token), "").get(token);
        if (found != null) {
            logOut(found.customerId(), found.loginId());
        }
    }

    /// Returns the ids of those logins that a new password has ended.
    public Set<UUID> endedByNewPassword(List<Session> logins) {
        return jdbc.sql(
                        """
                        select id
                        from refresh_family
                        where id = any(:ids::uuid[]) and end_reason = 'PASSWORD_CHANGED'
                        """)
                .param("ids", SqlArrays.texts(logins, Session::id))
                .query(RecordMapper.column(UUID.class))
                .set();
    }

    /// Ends all logins of a user whose password changes, and revokes their access tokens.
    ///
    /// @param version the version of the user before the new password is stored
    @Transactional(propagation = Propagation.MANDATORY)
    public void endAll(CustomerId customerId, long version) {
        revocations.revoke(customerId, version);
        end("customer_id = :key", customerId.value(), Reason.PASSWORD_CHANGED);
    }

    /// Ends the logins of all users. The end of a login without a valid access token is backdated,
    /// so that the gateways need not list it.
    @Transactional(propagation = Propagation.MANDATORY)
    public void endEveryLogin() {
        var now = clock.instant();
        jdbc.sql(
                        """
                        update refresh_family family
                        set end_reason = 'LOGGED_OUT',
                            ended_at = case when exists (select from refresh_token
                                                         where family_id = family.id and issued_at > :idle)
                                            then :now else :idle end
                        where ended_at is null
                        """)
                .param("now", utc(now))
                .param("idle", utc(now.minus(IDLE_LOGIN_AGE)))
                .update();
    }

    /// Ends the logins of a locked user.
    ///
    /// @param exceptLoginId the id of the login that stays active; null to end all
    @Transactional(propagation = Propagation.MANDATORY)
    public void endAllBut(@Nullable String exceptLoginId, CustomerId customerId) {
        jdbc.sql(
                        """
                        update refresh_family
                        set ended_at = :now, end_reason = 'LOGGED_OUT'
                        where ended_at is null
                          and customer_id = :customer
                          and id is distinct from :kept::uuid
                        """)
                .param("customer", customerId.value())
                .param("kept", exceptLoginId)
                .param("now", utc(clock.instant()))
                .update();
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void endAllFrom(String provider, CustomerId customerId) {
        jdbc.sql(
                        """
                        update refresh_family
                        set ended_at = :now, end_reason = 'LOGGED_OUT'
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

    /// Ends one login of a user.
    ///
    /// @return whether the user has such a login, which may have ended before
    @Transactional
    public boolean end(CustomerId customerId, UUID loginId) {
        boolean isOwn =
                jdbc.sql(
                                "select exists (select from refresh_family where id = ? and customer_id = ?)")
                        .params(loginId, customerId.value())
                        .query(Boolean.class)
                        .single();
        if (isOwn) {
            logOut(customerId, loginId);
        }
        return isOwn;
    }

    private void logOut(CustomerId customerId, UUID loginId) {
        if (end("id = :key", loginId, Reason.LOGGED_OUT)) {
            SecurityLog.about(customerId).addKeyValue("loginId", loginId).log("login ended");
        }
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable("refresh_token", "expires_at <= :before", Duration.ZERO),
                RetentionPolicy.forTable(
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
                                set ended_at = :now, end_reason = :reason
                                where ended_at is null and
                                """
                                        + logins)
                        .param("key", key)
                        .param("reason", reason.name())
                        .param("now", utc(clock.instant()))
                        .update()
                > 0;
    }

    /// Returns the known ones among the tokens. The rows are sorted, so that all batches lock them
    /// in the same order.
    ///
    /// @param lock the locking clause appended to the query
    private Map<Secret, StoredToken> find(List<Secret> tokens, String lock) {
        Map<Secret, StoredToken> found = new HashMap<>();
        if (tokens.isEmpty()) {
            return found;
        }
        jdbc.sql(
                        """
                        select requested.place, family.id as login_id, family.customer_id, family.end_reason,
                               family.provider, family.created_at, token.spent_at, token.expires_at,
                               token.spent_with_key, family.former_guest_id
                        from unnest(:hashes::bytea[]) with ordinality requested (token_hash, place)
                        join refresh_token token on token.token_hash = requested.token_hash
                        join refresh_family family on family.id = token.family_id
                        order by token.token_hash
                        """
                                + lock)
                .param("hashes", SqlArrays.bytes(tokens, SessionRepository::hashOf))
                .query(row -> {
                    found.put(
                            tokens.get(row.getInt("place") - 1),
                            RecordMapper.read(row, StoredToken.class));
                });
        return found;
    }

    /// Spends locked tokens, and stores the successor of each.
    private void exchange(List<Exchange> exchanges, Instant now) {
        jdbc.sql(
                        """
                        with spent as (
                            update refresh_token token
                            set spent_at = :now, spent_with_key = used.key_hash
                            from unnest(:hashes::bytea[], :successors::bytea[], :keys::text[])
                                 used (token_hash, successor, key_hash)
                            where token.token_hash = used.token_hash
                            returning used.successor, token.family_id)
                        insert into refresh_token (token_hash, family_id, issued_at, expires_at)
                        select successor, family_id, :now, :expiresAt
                        from spent
                        """)
                .param("hashes", SqlArrays.bytes(exchanges, it -> hashOf(it.use().token())))
                .param("successors", SqlArrays.bytes(exchanges, it -> hashOf(it.successor())))
                .param("keys", SqlArrays.texts(exchanges, it -> it.use().keyHash()))
                .param("now", utc(now))
                .param("expiresAt", utc(now.plus(TOKEN_LIFETIME)))
                .update();
    }

    private static byte[] hashOf(Secret token) {
        return Sha256.of(token.value());
    }

    /// The successor is derived from the token, so that a retried request gets the same one
    /// although no token is stored in the clear.
    private Secret successorOf(Secret token) {
        var bytes = secret.hmac(ServiceSecret.Purpose.REFRESH_TOKENS, token.value());
        return new Secret(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
    }

    /// A request to refresh a login.
    ///
    /// @param retryable whether the login's last spent token still gets its successor for a while,
    ///   for clients that did not receive the response
    /// @param waited how long the shop has kept the request waiting, which does not count towards
    ///   that while
    /// @param key the browser's idempotency key. A retry with the key that spent the token has no
    ///   time limit, because a thief who has copied the cookie does not know that key
    public record Use(Secret token, boolean retryable, Duration waited, @Nullable Secret key) {

        private @Nullable String keyHash() {
            return key == null ? null : HexFormat.of().formatHex(hashOf(key));
        }
    }

    private record Exchange(Use use, Secret successor) {}

    /// The result of using a refresh token.
    public sealed interface RefreshResult {

        record Refreshed(CustomerId customerId, Session session) implements RefreshResult {}

        /// A token of this login has been used twice, so it may be stolen: the login has ended.
        record Reused() implements RefreshResult {}

        /// The token is unknown or expired, or its login has ended.
        record NotValid() implements RefreshResult {}
    }

    private enum Reason {
        REUSED,
        LOGGED_OUT,
        PASSWORD_CHANGED
    }

    private record StoredToken(
            UUID loginId,
            CustomerId customerId,
            @Nullable Reason endReason,
            @Nullable String provider,
            Instant createdAt,
            @Nullable Instant spentAt,
            @Nullable String spentWithKey,
            Instant expiresAt,
            @Nullable CustomerId formerGuestId) {

        /// Whether this use only retries the request that has spent the token.
        boolean isRetriedBy(Use use, @Nullable StoredToken successor, Instant now) {
            boolean hasSameKey = spentWithKey != null && spentWithKey.equals(use.keyHash());
            return use.retryable()
                    && endReason == null
                    && spentAt != null
                    && (hasSameKey
                            || spentAt.plus(RETRY_GRACE_PERIOD).isAfter(now.minus(use.waited())))
                    && successor != null
                    && successor.spentAt() == null
                    && successor.expiresAt().isAfter(now);
        }

        RefreshResult rejection() {
            return endReason == Reason.REUSED
                    ? new RefreshResult.Reused()
                    : new RefreshResult.NotValid();
        }

        RefreshResult refreshedBy(Secret successor, Instant now) {
            return new RefreshResult.Refreshed(
                    customerId,
                    new Session(loginId, createdAt, now, provider, successor, formerGuestId));
        }
    }
}
