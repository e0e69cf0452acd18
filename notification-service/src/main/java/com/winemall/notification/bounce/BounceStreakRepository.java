package com.winemall.notification.bounce;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import java.time.Clock;
import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The addresses that have bounced since the email server last accepted an email to a customer.
/// This is a circuit breaker for suppressions: a server that refuses to relay may word it like an
/// unknown mailbox, but then it rejects every domain. Emails to staff do not end the streak,
/// because such a server still accepts its own domain.
@Repository
class BounceStreakRepository {

    private static final int DOMAINS_OF_AN_OUTAGE = 3;

    /// Bounds the streak in a shop that has no sent email left.
    private static final Duration AGE_MAX = Duration.ofDays(7);

    private static final String IN_STREAK =
            """
            cause = 'BOUNCE'
            and since > (select coalesce(max(sent_at), :oldest) from email
                         where status = 'SENT' and sent_at > :oldest and customer_id is not null)
            """;

    private final JdbcClient jdbc;
    private final Clock clock;

    BounceStreakRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Makes concurrent bounces see each other, until the transaction ends.
    void lock() {
        jdbc.sql("select pg_advisory_xact_lock(hashtext('bounce streak'))").query().singleRow();
    }

    /// Lifted suppressions count too, so an outage lasts until an email is sent.
    boolean isOutage() {
        return inStreak(
                                "select count(distinct split_part(address, '@', -1)) from email_suppression where ")
                        .query(Long.class)
                        .single()
                >= DOMAINS_OF_AN_OUTAGE;
    }

    /// @return how many suppressions were lifted
    int liftAll() {
        return inStreak(
                        """
                        update email_suppression
                        set lifted_at = :now, lifted_by = 'WineMall',
                            lifted_reason = 'several domains bounced in a row'
                        where lifted_at is null and
                        """)
                .param("now", utc(clock.instant()))
                .update();
    }

    private JdbcClient.StatementSpec inStreak(String statement) {
        return jdbc.sql(statement + IN_STREAK).param("oldest", utc(clock.instant().minus(AGE_MAX)));
    }
}
