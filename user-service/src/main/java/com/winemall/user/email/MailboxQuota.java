package com.winemall.user.email;

import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.security.FixedWindowCounter;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.secret.ServiceSecret;
import com.winemall.user.secret.ServiceSecret.Purpose;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/// Limits the links to addresses that are not confirmed. One mailbox has any number of addresses,
/// so a stranger could otherwise flood it by signing up with each.
///
/// Each client network has a quota of its own, and so have the tagged addresses, so that a stranger
/// cannot use up the owner's links.
@Component
class MailboxQuota implements RetentionPolicyProvider {

    /// The links to one mailbox that one client network can request in a day.
    static final int LINKS_MAX = 10;

    /// The links to one mailbox in a day, from all networks.
    static final int TOTAL_LINKS_MAX = 100;

    private final FixedWindowCounter links;
    private final ServiceSecret secret;

    MailboxQuota(JdbcClient jdbc, ServiceSecret secret, Clock clock) {
        var table = new FixedWindowCounter.Table("mailbox_quota", "mailbox_hash", "bytea", "links");
        this.links = new FixedWindowCounter(jdbc, clock, table, Duration.ofDays(1));
        this.secret = secret;
    }

    /// Counts a link that the current request sends.
    ///
    /// @return false if the mailbox has had its links for today
    boolean take(EmailAddress email) {
        var request = (ServletRequestAttributes) RequestContextHolder.currentRequestAttributes();
        var network = ClientNetwork.of(request.getRequest());
        var mailbox = email.mailbox() + (email.value().contains("+") ? " tagged" : "");
        return count(network + " " + mailbox) <= LINKS_MAX && count(mailbox) <= TOTAL_LINKS_MAX;
    }

    private long count(String key) {
        return links.add(FixedWindowCounter.keyOf(secret.hmac(Purpose.MAILBOXES, key)));
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(links.retentionPolicy());
    }
}
