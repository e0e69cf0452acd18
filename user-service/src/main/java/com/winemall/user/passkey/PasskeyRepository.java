package com.winemall.user.passkey;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.SecurityLog;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The passkeys of users. They are changed only while their user is locked.
@Component
public class PasskeyRepository {

    private final JdbcClient jdbc;
    private final IdGenerator ids;
    private final Clock clock;

    PasskeyRepository(JdbcClient jdbc, IdGenerator ids, Clock clock) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.clock = clock;
    }

    /// Returns the user's passkeys, oldest first.
    public List<Passkey> of(CustomerId user) {
        return jdbc.sql(
                        """
                        select id, credential_id, name, created_at, last_used_at
                        from passkey
                        where customer_id = :user
                        order by created_at, id
                        """)
                .param("user", user.value())
                .query(RecordMapper.of(Passkey.class))
                .list();
    }

    public Optional<Credential> find(String credentialId) {
        return jdbc.sql(
                        """
                        select customer_id as owner, credential_id as id, public_key, sign_count
                        from passkey where credential_id = ?
                        """)
                .param(credentialId)
                .query(RecordMapper.of(Credential.class))
                .optional();
    }

    /// @return empty if any account has a credential with this id
    public Optional<Passkey> add(Credential credential, String name) {
        var passkey = new Passkey(ids.next(), credential.id(), name, clock.instant(), null);
        int added =
                jdbc.sql(
                                """
                                insert into passkey
                                    (id, customer_id, credential_id, public_key, sign_count, name, created_at)
                                values (:id, :user, :credential, :key, :count, :name, :now)
                                on conflict (credential_id) do nothing
                                """)
                        .param("id", passkey.id())
                        .param("user", credential.owner().value())
                        .param("credential", credential.id())
                        .param("key", credential.publicKey())
                        .param("count", credential.signCount())
                        .param("name", name)
                        .param("now", utc(passkey.createdAt()))
                        .update();
        return added == 0 ? Optional.empty() : Optional.of(passkey);
    }

    /// Records a login.
    ///
    /// @return false if the passkey was removed, or its count has changed, since it was read
    public boolean use(Credential read, long signCount) {
        int updated =
                jdbc.sql(
                                """
                                update passkey
                                set sign_count = :count, last_used_at = :now
                                where credential_id = :credential and customer_id = :user
                                  and sign_count = :before
                                """)
                        .param("credential", read.id())
                        .param("user", read.owner().value())
                        .param("before", read.signCount())
                        .param("count", signCount)
                        .param("now", utc(clock.instant()))
                        .update();
        return updated == 1;
    }

    /// @return whether the user had this passkey
    public boolean remove(CustomerId user, UUID id) {
        return jdbc.sql("delete from passkey where customer_id = ? and id = ?")
                        .params(user.value(), id)
                        .update()
                == 1;
    }

    /// Call this when a change of the password, two-factor authentication or the role ends the
    /// user's logins. A stranger who could log in until now may have added a passkey.
    public void removeAll(CustomerId user) {
        if (jdbc.sql("delete from passkey where customer_id = ?").param(user.value()).update()
                > 0) {
            SecurityLog.about(user).log("all passkeys removed");
        }
    }

    /// A registered passkey.
    ///
    /// @param id the passkey ID
    /// @param credentialId the WebAuthn credential ID, in base64url
    /// @param name the display name
    /// @param createdAt the creation time
    /// @param lastUsedAt when the passkey was last used; absent if never
    public record Passkey(
            UUID id,
            String credentialId,
            String name,
            Instant createdAt,
            @Nullable Instant lastUsedAt) {}
}
