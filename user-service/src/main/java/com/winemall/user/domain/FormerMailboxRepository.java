package com.winemall.user.domain;

import static com.winemall.starter.database.jdbc.SqlArrays.bytes;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.user.secret.ServiceSecret;
import com.winemall.user.secret.ServiceSecret.Purpose;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Mailboxes that accounts had and no longer have, as keyed hashes. A new account with one of them
/// cannot take part in sales and campaigns that are already open, and an import does not bring them
/// back.
@Component
public class FormerMailboxRepository implements RetentionPolicyProvider {

    /// How long a mailbox is retained. It is longer than any sale or campaign.
    private static final Duration RETENTION = Duration.ofDays(365);

    private final JdbcClient jdbc;
    private final ServiceSecret secret;
    private final Clock clock;

    FormerMailboxRepository(JdbcClient jdbc, ServiceSecret secret, Clock clock) {
        this.jdbc = jdbc;
        this.secret = secret;
        this.clock = clock;
    }

    public void add(EmailAddress email) {
        jdbc.sql(
                        """
                        insert into former_mailbox (mailbox_hash, released_at)
                        values (:hash, :now)
                        on conflict (mailbox_hash) do update
                        set released_at = excluded.released_at
                        """)
                .param("hash", hash(email))
                .param("now", utc(clock.instant()))
                .update();
    }

    public boolean contains(EmailAddress email) {
        return !among(List.of(email)).isEmpty();
    }

    /// Returns those of the addresses whose mailboxes are stored.
    public Set<EmailAddress> among(List<EmailAddress> emails) {
        return jdbc.sql(
                        """
                        select place from unnest(:hashes::bytea[]) with ordinality as requested (mailbox_hash, place)
                        join former_mailbox using (mailbox_hash)
                        """)
                .param("hashes", bytes(emails, this::hash))
                .query((row, _) -> emails.get(row.getInt("place") - 1))
                .set();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable("former_mailbox", "released_at <= :before", RETENTION));
    }

    private byte[] hash(EmailAddress email) {
        return secret.hmac(Purpose.MAILBOXES, email.mailbox());
    }
}
