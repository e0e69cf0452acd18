package com.winemall.user.login;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.Sha256;
import com.winemall.user.secret.RandomToken;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Stores a login at a provider between two requests of a browser: first its [Authorization], then
/// an [Identity] that has no account yet. Each can be taken once.
@Component
class PendingLoginRepository implements RetentionPolicyProvider {

    static final Duration LIFETIME = Duration.ofMinutes(10);

    private final JdbcClient jdbc;
    private final Clock clock;

    PendingLoginRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// @return the token for the browser's cookie
    Secret store(Record step) {
        var token = RandomToken.next();
        jdbc.sql(
                        """
                        insert into provider_login (token_hash, step, content, expires_at)
                        values (:hash, :step, :content, :expiresAt)
                        """)
                .param("hash", Sha256.of(token.value()))
                .param("step", step.getClass().getSimpleName())
                .param("content", JsonMapper.shared().writeValueAsString(step))
                .param("expiresAt", utc(clock.instant().plus(LIFETIME)))
                .update();
        return token;
    }

    /// @return empty if the step is unknown, expired or already taken
    <T extends Record> Optional<T> consume(Secret token, Class<T> step) {
        return jdbc.sql(
                        """
                        delete from provider_login
                        where token_hash = :hash and step = :step and expires_at > :now
                        returning content
                        """)
                .param("hash", Sha256.of(token.value()))
                .param("step", step.getSimpleName())
                .param("now", utc(clock.instant()))
                .query(String.class)
                .optional()
                .map(content -> JsonMapper.shared().readValue(content, step));
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable("provider_login", "expires_at <= :before", Duration.ZERO));
    }
}
