package com.winemall.user.login;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.secret.Sha256;
import com.winemall.user.domain.AccountDeletionListener;
import com.winemall.user.domain.User;
import com.winemall.user.oidc.Identity;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Links identities at providers to users. A link ends when the user's password changes, because a
/// stranger may have made it, with a stolen password or by signing up with the user's address.
@Component
class ProviderLinkRepository implements AccountDeletionListener {

    private static final String IN_FORCE =
            """
            from provider_link link
            join user_account on user_account.id = link.customer_id
             and link.password_digest = sha256(convert_to(user_account.password_hash, 'UTF8'))
            """;

    private final JdbcClient jdbc;
    private final Clock clock;

    ProviderLinkRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    Optional<UUID> userOf(Identity identity) {
        return jdbc.sql("select user_account.id " + IN_FORCE + "where issuer = ? and subject = ?")
                .params(identity.issuer(), identity.subject())
                .query(UUID.class)
                .optional();
    }

    /// Whether the identity has a link, including one that a new password has ended.
    boolean wasLinked(Identity identity) {
        return jdbc.sql(
                        "select exists (select from provider_link where issuer = ? and subject = ?)")
                .params(identity.issuer(), identity.subject())
                .query(Boolean.class)
                .single();
    }

    List<ProviderLink> of(CustomerId user) {
        return jdbc.sql(
                        "select provider, subject, linked_at "
                                + IN_FORCE
                                + "where user_account.id = ? order by linked_at")
                .param(user.value())
                .query(RecordMapper.of(ProviderLink.class))
                .list();
    }

    /// Replaces an earlier link of the identity. If the provider was still to be notified of the
    /// end of that link, that request is dropped, because it would end the new one.
    void add(Identity identity, User user) {
        jdbc.sql("delete from provider_unlink where issuer = ? and subject = ?")
                .params(identity.issuer(), identity.subject())
                .update();
        jdbc.sql(
                        """
                        insert into provider_link
                            (issuer, subject, provider, customer_id, password_digest, linked_at,
                                 sealed_token)
                        values (:issuer, :subject, :provider, :customer, :digest, :now, :token)
                        on conflict (issuer, subject) do update
                        set provider = excluded.provider,
                            customer_id = excluded.customer_id,
                            password_digest = excluded.password_digest,
                            linked_at = excluded.linked_at, sealed_token = excluded.sealed_token
                        """)
                .param("issuer", identity.issuer())
                .param("subject", identity.subject())
                .param("provider", identity.provider())
                .param("customer", user.id().value())
                .param("token", identity.sealedToken())
                .param("digest", Sha256.of(user.passwordHash()))
                .param("now", utc(clock.instant()))
                .update();
    }

    /// Stores the token of a login, because that of an earlier login may expire.
    void updateToken(Identity identity) {
        if (identity.sealedToken() != null) {
            jdbc.sql("update provider_link set sealed_token = ? where issuer = ? and subject = ?")
                    .params(identity.sealedToken(), identity.issuer(), identity.subject())
                    .update();
        }
    }

    @Override
    public void beforeDeletion(CustomerId user) {
        delete(user, null);
    }

    /// Deletes links, and leaves it to [UnlinkJob] to end them at their providers.
    ///
    /// @param provider the provider ID, or null for all
    void delete(CustomerId user, @Nullable String provider) {
        jdbc.sql(
                        """
                        with deleted as (
                            delete from provider_link
                            where customer_id = :user and provider = coalesce(:provider::text, provider)
                            returning issuer, subject, provider, sealed_token)
                        insert into provider_unlink (issuer, subject, provider, sealed_token, requested_at, due_at)
                        select issuer, subject, provider, sealed_token, :now, :now from deleted
                        on conflict (issuer, subject) do nothing
                        """)
                .param("user", user.value())
                .param("provider", provider)
                .param("now", utc(clock.instant()))
                .update();
    }

    /// A login provider linked to an account.
    ///
    /// @param provider the provider ID
    /// @param subject the user's ID at the provider
    /// @param linkedAt when the provider was linked
    record ProviderLink(String provider, String subject, Instant linkedAt) {}
}
