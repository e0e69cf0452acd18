package com.winemall.user.email;

import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.security.FixedWindowCounter;
import com.winemall.user.domain.EmailAddress;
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

    private final FixedWindowCounter links;
    private final ServiceSecret secret;

    MailboxQuota(JdbcClient jdbc, ServiceSecret secret, Clock clock) {
        var table = new FixedWindowCounter.Table("mailbox_quota", "mailbox_hash", "bytea", "links");
        this.links = new FixedWindowCounter(jdbc, clock, table, Duration.ofDays(1));
        this.secret = secret;
    }

    /// Counts a link against the mailbox's quota. Addresses with a `+tag` share a separate quota,
    /// so that they cannot use up the links of the mailbox's owner.
    ///
    /// @return false if the mailbox has had its links for today
    boolean take(EmailAddress email) {
        var tagged = email.key().equals(email.mailbox()) ? "" : "+";
        var mailbox = secret.hmac(Purpose.MAILBOXES, tagged + email.probableMailbox());
        return links.add(FixedWindowCounter.keyOf(mailbox)) <= LINKS_MAX;
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(links.retentionPolicy());
    }
}
