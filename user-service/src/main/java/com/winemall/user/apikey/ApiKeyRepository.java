package com.winemall.user.apikey;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.user.SecurityChange;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlArrays;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.SecurityLog;
import com.winemall.tokens.Role;
import com.winemall.user.domain.LastAdministratorGuard;
import com.winemall.user.domain.SecurityChangePublisher;
import com.winemall.user.domain.User;
import com.winemall.user.session.RevocationRepository;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// The stored API keys. A key has 256 random bits, so a fast hash protects it.
@Component
@Transactional
public class ApiKeyRepository {

    /// A key that is older has outlasted the email about its creation, and a POS system may depend
    /// on it.
    private static final Duration RECENT = Duration.ofDays(7);

    private static final String COLUMNS =
            """
            id, name, roles, created_at, created_by, expires_at, orphaned_at, adopted_by,
            suspended, last_used_at, revoked_at, revoked_by\
            """;
    static final String IS_VALID =
            "revoked_at is null and (expires_at is null or expires_at > :now)";

    private final SecurityChangePublisher securityChanges;
    private final LastAdministratorGuard administrators;
    private final RevocationRepository revocations;
    private final JdbcClient jdbc;
    private final IdGenerator ids;
    private final Clock clock;

    ApiKeyRepository(
            SecurityChangePublisher securityChanges,
            LastAdministratorGuard administrators,
            RevocationRepository revocations,
            JdbcClient jdbc,
            IdGenerator ids,
            Clock clock) {
        this.securityChanges = securityChanges;
        this.administrators = administrators;
        this.revocations = revocations;
        this.jdbc = jdbc;
        this.ids = ids;
        this.clock = clock;
    }

    UUID add(
            Secret key,
            String name,
            List<Role> roles,
            @Nullable Instant expiresAt,
            Caller administrator) {
        // An administrator who has just lost the role must not leave a key behind.
        administrators.lock(administrator.id());
        var id = ids.next();
        jdbc.sql(
                        """
                        insert into api_key (id, key_hash, name, roles, created_at, created_by,
                                             creator_id, expires_at)
                        values (:id, :hash, :name, :roles::text[], :now, :by, :creator, :expiresAt)
                        """)
                .param("id", id)
                .param("hash", Sha256.of(key.value()))
                .param("name", name)
                .param("roles", SqlArrays.texts(roles, Role::name))
                .param("now", utc(clock.instant()))
                .param("by", administrator.name())
                .param("creator", administrator.id().value())
                .param("expiresAt", expiresAt == null ? null : utc(expiresAt))
                .update();
        securityChanges.report(
                SecurityChange.KEY_CREATED, administrator.id(), List.of(name), roles);
        return id;
    }

    /// Makes the administrator responsible for an orphaned or suspended key, and restores its
    /// expiry time. A key that is not orphaned stays as it is.
    ///
    /// @return empty if the key is unknown, revoked or expired
    Optional<ApiKey> adopt(UUID id, Caller administrator) {
        administrators.lock(administrator.id());
        int adopted =
                jdbc.sql(
                                """
                                update api_key
                                set creator_id = :adopter, adopted_by = :by, adopted_at = :now,
                                    expires_at = planned_expires_at, planned_expires_at = null,
                                    orphaned_at = null, suspended = false
                                where id = :id and orphaned_at is not null
                                  and (%s or suspended and revoked_at is null)
                                """
                                        .formatted(IS_VALID))
                        .param("adopter", administrator.id().value())
                        .param("by", administrator.name())
                        .param("now", utc(clock.instant()))
                        .param("id", id)
                        .update();
        var key = valid("id = :id", Map.of("id", id)).stream().findAny();
        if (adopted > 0 && key.isPresent()) {
            securityChanges.report(
                    SecurityChange.KEY_ADOPTED,
                    administrator.id(),
                    List.of(key.get().name()),
                    key.get().roles());
            SecurityLog.about(administrator.id()).addKeyValue("keyId", id).log("API key adopted");
        }
        return key;
    }

    /// Makes all valid keys expire until they are [adopted][#adopt]. Their tokens are not revoked,
    /// because that would outlast an adoption. A gateway exchanges a key again within a minute.
    ///
    /// @return the names of the keys
    public List<String> suspendAll() {
        return jdbc.sql(
                        """
                        with suspended as (
                            update api_key
                            set suspended = true, orphaned_at = :now, expires_at = :now,
                                planned_expires_at = case when orphaned_at is null then expires_at
                                                          else planned_expires_at end
                            where %s
                            returning id, name)
                        select name from suspended order by id
                        """
                                .formatted(IS_VALID))
                .param("now", utc(clock.instant()))
                .query(RecordMapper.column(String.class))
                .list();
    }

    /// Revokes the keys that an administrator has created or adopted in the last seven days, and
    /// reports to all administrators which keys these were, and which keys of the shop are still
    /// valid.
    public void revokeRecentOf(User administrator) {
        var now = clock.instant();
        var recent =
                valid(
                        "creator_id = :creator and coalesce(adopted_at, created_at) > :since",
                        Map.of(
                                "creator",
                                administrator.id().value(),
                                "since",
                                utc(now.minus(RECENT))));
        for (var key : recent) {
            revoke(key.id(), administrator.name());
            SecurityLog.about(administrator.id())
                    .addKeyValue("keyId", key.id())
                    .log("API key revoked by the recovery of its creator's account");
        }
        report(SecurityChange.KEYS_REVOKED, administrator, recent);
        report(SecurityChange.KEYS_KEPT, administrator, valid("true", Map.of()));
    }

    private List<ApiKey> valid(String condition, Map<String, ?> parameters) {
        return jdbc.sql(
                        "select %s from api_key where %s and %s order by id"
                                .formatted(COLUMNS, IS_VALID, condition))
                .params(parameters)
                .param("now", utc(clock.instant()))
                .query(RecordMapper.of(ApiKey.class))
                .list();
    }

    private void report(SecurityChange change, User administrator, List<ApiKey> keys) {
        if (!keys.isEmpty()) {
            securityChanges.report(
                    change,
                    administrator.id(),
                    keys.stream().map(ApiKey::name).toList(),
                    List.of());
        }
    }

    /// Records that a key is in use.
    ///
    /// @return empty if the key is unknown, revoked or expired
    Optional<ApiKey> use(Secret key) {
        return jdbc.sql(
                        """
                        update api_key set last_used_at = :now
                        where key_hash = :hash and %s
                        returning %s
                        """
                                .formatted(IS_VALID, COLUMNS))
                .param("now", utc(clock.instant()))
                .param("hash", Sha256.of(key.value()))
                .query(RecordMapper.of(ApiKey.class))
                .optional();
    }

    /// A key that is revoked already keeps its first revocation.
    ///
    /// @param by the name of the administrator
    /// @return whether there is such a key
    boolean revoke(UUID id, String by) {
        int found =
                jdbc.sql(
                                """
                                update api_key
                                set revoked_at = coalesce(revoked_at, :now),
                                    revoked_by = coalesce(revoked_by, :by)
                                where id = :id
                                """)
                        .param("now", utc(clock.instant()))
                        .param("by", by)
                        .param("id", id)
                        .update();
        if (found == 0) {
            return false;
        }
        revocations.revokeKey(id);
        return true;
    }

    PageOf<ApiKey> newestFirst(Paging paging) {
        var page =
                jdbc.sql(
                                """
                                select %s from api_key
                                where :after::uuid is null or id < :after::uuid
                                order by id desc
                                limit :limit offset :offset
                                """
                                        .formatted(COLUMNS))
                        .param("after", paging.after())
                        .param("limit", paging.size())
                        .param("offset", paging.offset())
                        .query(RecordMapper.of(ApiKey.class))
                        .list();
        return PageOf.of(
                page,
                paging,
                () -> jdbc.sql("select count(*) from api_key").query(Long.class).single());
    }
}
