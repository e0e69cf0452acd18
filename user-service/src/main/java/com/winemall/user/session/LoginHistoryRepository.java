package com.winemall.user.session;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.tokens.Role;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Lists a user's logins for the account page. [SessionRepository] starts, refreshes and ends them.
@Component
public class LoginHistoryRepository {

    private final JdbcClient jdbc;
    private final Clock clock;

    LoginHistoryRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// The logins that were used in the last month, newest first.
    ///
    /// @param role the user's, which decides how long a login lasts
    /// @param currentId the caller's session ID
    public List<Login> of(CustomerId customerId, Role role, @Nullable String currentId) {
        var now = clock.instant();
        return jdbc
                .sql(
                        """
                        select id, created_at, ended_at, provider, user_agent,
                               (select max(issued_at) from refresh_token
                                where family_id = refresh_family.id) as refreshed_at
                        from refresh_family
                        where customer_id = :customer
                        order by created_at desc, id desc
                        """)
                .param("customer", customerId.value())
                .query(RecordMapper.of(Row.class))
                .list()
                .stream()
                .map(it -> it.toLogin(role, currentId, now))
                .toList();
    }

    private record Row(
            UUID id,
            Instant createdAt,
            @Nullable Instant refreshedAt,
            @Nullable Instant endedAt,
            @Nullable String provider,
            @Nullable String userAgent) {

        Login toLogin(Role role, @Nullable String currentId, Instant now) {
            boolean isActive =
                    endedAt == null
                            && refreshedAt != null
                            && now.isBefore(refreshedAt.plus(SessionRepository.TOKEN_LIFETIME))
                            && Session.isRefreshable(createdAt, provider, role, now);
            return new Login(
                    id,
                    createdAt,
                    refreshedAt,
                    endedAt,
                    provider,
                    userAgent,
                    isActive,
                    id.toString().equals(currentId));
        }
    }

    /// A login session.
    ///
    /// @param id the session ID
    /// @param at when the user logged in
    /// @param refreshedAt when the session was last refreshed
    /// @param endedAt when the session was ended
    /// @param provider the login provider used, if any
    /// @param userAgent the `User-Agent` header sent at login
    /// @param active false if the session has ended or expired
    /// @param current whether this request belongs to the session
    public record Login(
            UUID id,
            Instant at,
            @Nullable Instant refreshedAt,
            @Nullable Instant endedAt,
            @Nullable String provider,
            @Nullable String userAgent,
            boolean active,
            boolean current) {}
}
