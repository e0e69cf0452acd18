package com.winemall.user.session;

import static com.winemall.starter.jdbc.Rows.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.tokens.Revocation;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// The access tokens that were revoked before they expired. Each gateway reads the list every
/// second.
@Component
public class Revocations {

    /// A revocation is kept for longer than any access token lives, including those for load tests.
    private static final Duration KEPT_FOR = Duration.ofMinutes(65);

    private final JdbcClient jdbc;
    private final Clock clock;

    Revocations(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Revokes all tokens that a locked member has got so far.
    ///
    /// @param version of the member before the change that this transaction stores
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

    List<Revocation> all() {
        return jdbc.sql("select customer_id, first_version from token_revocation")
                .query((row, _) ->
                        new Revocation(row.getString("customer_id"), row.getLong("first_version")))
                .list();
    }

    @Scheduled(fixedDelayString = "10m", initialDelayString = "1m")
    void deleteExpired() {
        jdbc.sql("delete from token_revocation where revoked_at < :before")
                .param("before", utc(clock.instant().minus(KEPT_FOR)))
                .update();
    }
}
