package com.winemall.user.email;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.user.member.EmailAddress;
import com.winemall.user.secret.ServiceSecret;
import com.winemall.user.secret.ServiceSecret.Purpose;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Limits the links to addresses that are not confirmed. One mailbox has any number of addresses,
/// so a stranger could otherwise flood it by signing up with each.
@Component
class MailboxQuota implements RetentionPolicyProvider {

    static final int LINKS_MAX = 10;

    private static final Duration PERIOD = Duration.ofDays(1);

    private final JdbcClient jdbc;
    private final ServiceSecret secret;
    private final Clock clock;

    MailboxQuota(JdbcClient jdbc, ServiceSecret secret, Clock clock) {
        this.jdbc = jdbc;
        this.secret = secret;
        this.clock = clock;
    }

    /// Counts a link against the mailbox's quota. Addresses with a `+tag` share a separate quota,
    /// so that they cannot use up the links of the mailbox's owner.
    ///
    /// @return false if the mailbox has had its links for today
    boolean take(EmailAddress email) {
        var now = clock.instant();
        var tagged = email.key().equals(email.mailbox()) ? "" : "+";
        return jdbc.sql(
                                """
                                insert into mailbox_quota as quota (mailbox_hash, links, since)
                                values (:hash, 1, :now)
                                on conflict (mailbox_hash) do update
                                set links = case when quota.since > :before then quota.links + 1 else 1 end,
                                    since = case when quota.since > :before then quota.since else :now end
                                where quota.links < :max or quota.since <= :before
                                """)
                        .param(
                                "hash",
                                secret.hmac(Purpose.MAILBOXES, tagged + email.probableMailbox()))
                        .param("now", utc(now))
                        .param("before", utc(now.minus(PERIOD)))
                        .param("max", LINKS_MAX)
                        .update()
                == 1;
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(RetentionPolicy.forTable("mailbox_quota", "since <= :before", PERIOD));
    }
}
