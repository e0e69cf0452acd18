package com.winemall.user.session;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.tokens.Revocation;
import com.winemall.tokens.Revocation.EndedLogin;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// The access tokens that were revoked before they expired. They belong to earlier versions of
/// users, to logins that have ended, and to API keys. Each gateway polls the new ones every second.
@Component
public class RevocationRepository implements RetentionPolicyProvider {

    /// A revocation is kept for longer than any access token lives, including those for load tests.
    private static final Duration RETENTION = Duration.ofMinutes(65);

    /// An ended login is listed for longer than its access tokens live.
    private static final Duration LOGINS_LISTED_FOR = Duration.ofMinutes(20);

    private final JdbcClient jdbc;
    private final Clock clock;

    RevocationRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Revokes all tokens that a locked user has got so far.
    ///
    /// @param version the version of the user before the change that this transaction stores
    @Transactional(propagation = Propagation.MANDATORY)
    public void revoke(CustomerId customerId, long version) {
        jdbc.sql(
                        """
                        insert into token_revocation (customer_id, first_version, revoked_at)
                        values (:customer, :version, :now)
                        on conflict (customer_id)
                        do update set first_version = :version, revoked_at = :now
                        """)
                .param("customer", customerId.value())
                .param("version", version + 1)
                .param("now", utc(clock.instant()))
                .update();
    }

    /// Revokes all tokens of an API key. They have no version, which counts as version 0.
    @Transactional(propagation = Propagation.MANDATORY)
    public void revokeKey(UUID keyId) {
        revoke(new CustomerId(keyId), 0);
    }

    List<Revocation> all() {
        return ofLast(RETENTION);
    }

    /// Returns one revocation for each user whose tokens were revoked in this time.
    List<Revocation> ofLast(Duration time) {
        var now = clock.instant();
        var ofLogins = time.compareTo(LOGINS_LISTED_FOR) < 0 ? time : LOGINS_LISTED_FOR;
        return List.copyOf(
                Stream.of(versionsSince(now.minus(time)), loginsSince(now.minus(ofLogins)))
                        .flatMap(List::stream)
                        .collect(
                                Collectors.toMap(Revocation::customerId, it -> it, Revocation::and))
                        .values());
    }

    private List<Revocation> versionsSince(Instant since) {
        return jdbc.sql(
                        """
                        select customer_id, first_version, '[]'::jsonb as logins
                        from token_revocation
                        where revoked_at >= :since
                        """)
                .param("since", utc(since))
                .query(RecordMapper.of(Revocation.class))
                .list();
    }

    private List<Revocation> loginsSince(Instant since) {
        return jdbc
                .sql(
                        """
                        select id, customer_id, ended_at
                        from (select id, customer_id, ended_at,
                                     row_number() over (partition by customer_id
                                                        order by ended_at desc) as place
                              from refresh_family
                              where ended_at >= :since) ended
                        where place <= :max
                        """)
                .param("since", utc(since))
                .param("max", Revocation.LOGINS_MAX)
                .query(RecordMapper.of(EndedRow.class))
                .list()
                .stream()
                .map(EndedRow::toRevocation)
                .toList();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable("token_revocation", "revoked_at < :before", RETENTION));
    }

    private record EndedRow(String id, String customerId, Instant endedAt) {

        Revocation toRevocation() {
            return new Revocation(
                    customerId, 0, List.of(new EndedLogin(id, endedAt.toEpochMilli())));
        }
    }
}
