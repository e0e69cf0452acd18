package com.winemall.user.session;

import static com.winemall.starter.database.jdbc.SqlTimes.instant;
import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;

import com.winemall.contracts.CustomerId;
import com.winemall.tokens.Role;
import java.sql.ResultSet;
import java.sql.SQLException;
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
        return jdbc.sql(
                        """
                        select id, created_at, ended_at, provider, user_agent,
                               (select max(issued_at) from refresh_token
                                where family_id = refresh_family.id) as refreshed_at
                        from refresh_family
                        where customer_id = :customer
                        order by created_at desc, id desc
                        """)
                .param("customer", customerId.value())
                .query((row, _) -> Login.in(row, role, currentId, now))
                .list();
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
            boolean current) {

        static Login in(ResultSet row, Role role, @Nullable String currentId, Instant now)
                throws SQLException {
            var id = row.getObject("id", UUID.class);
            var at = instant(row, "created_at");
            var refreshedAt = instantOrNull(row, "refreshed_at");
            var endedAt = instantOrNull(row, "ended_at");
            var provider = row.getString("provider");
            boolean isActive =
                    endedAt == null
                            && refreshedAt != null
                            && now.isBefore(refreshedAt.plus(SessionRepository.TOKEN_LIFETIME))
                            && Session.isRefreshable(at, provider, role, now);
            return new Login(
                    id,
                    at,
                    refreshedAt,
                    endedAt,
                    provider,
                    row.getString("user_agent"),
                    isActive,
                    id.toString().equals(currentId));
        }
    }
}
