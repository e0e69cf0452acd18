package com.winemall.user.email;

import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.security.FixedWindowCounter;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.RetryLaterException;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.User;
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
public class MailboxQuota implements RetentionPolicyProvider {

    /// The links to one mailbox that one client network can request in a day.
    static final int LINKS_MAX = 10;

    /// The links to one mailbox in a day, from all networks.
    static final int TOTAL_LINKS_MAX = 100;

    /// The links that subscribe one mailbox in a day, from all networks. Any of them will do, so a
    /// stranger who uses them up takes nothing from the owner.
    static final int SUBSCRIPTION_LINKS_MAX = 5;

    /// The subscription links that one client network can request in a day, for all mailboxes.
    static final int SUBSCRIPTIONS_PER_NETWORK_MAX = 20;

    /// The login links that one client network can request in a day before addresses without an
    /// account get no more. It is higher, because a customer may need such a link to pay.
    static final int LOGIN_LINKS_PER_NETWORK_MAX = 100;

    private final FixedWindowCounter links;
    private final ServiceSecret secret;

    MailboxQuota(JdbcClient jdbc, ServiceSecret secret, Clock clock) {
        var table = new FixedWindowCounter.Table("mailbox_quota", "mailbox_hash", "bytea", "links");
        this.links = new FixedWindowCounter(jdbc, clock, table, Duration.ofDays(1));
        this.secret = secret;
    }

    /// Counts a login or reset link that the current request sends.
    ///
    /// @return false if the mailbox has had its links for today
    boolean takeForAccess(EmailAddress email) {
        return take("", email);
    }

    /// Counts an email that an account causes for an address which it has not confirmed. The caller
    /// can see when this count is used up, so it is separate from that of [#takeForAccess], which
    /// depends on whether the address has an account.
    ///
    /// @return false if the mailbox has had its emails for today
    boolean takeForAccount(EmailAddress email) {
        return take(" by account", email);
    }

    /// Counts a link that subscribes the address to marketing emails.
    ///
    /// @return false if the mailbox has had its links for today
    /// @throws RetryLaterException `SUBSCRIPTION_LIMIT_REACHED` if the client's network has
    boolean takeForSubscription(EmailAddress email) {
        if (count(keyOf(email, " to subscribe")) > SUBSCRIPTION_LINKS_MAX) {
            return false;
        }
        var key = hashOf(currentNetwork() + " subscribes");
        if (links.add(key) > SUBSCRIPTIONS_PER_NETWORK_MAX) {
            var count = links.counts(List.of(key)).get(key);
            throw new RetryLaterException(
                    UserProblem.SUBSCRIPTION_LIMIT_REACHED,
                    count == null ? Duration.ZERO : count.remaining());
        }
        return true;
    }

    /// Counts a request for a login link, whether or not its address has an account, so that the
    /// count reveals nothing.
    ///
    /// @return false if the client's network has had its links to new addresses for today
    boolean takeForLoginRequest() {
        return count(currentNetwork() + " logs in") <= LOGIN_LINKS_PER_NETWORK_MAX;
    }

    /// Counts a notice about an account, if its address is not confirmed.
    ///
    /// @return false if the quota is used up, or if the reader would mistake the notice for one
    ///   about the account that holds the address
    public boolean takeForNotice(User user) {
        return user.emailConfirmed()
                || (takeForAccount(new EmailAddress(user.email())) && !user.sharesEmail());
    }

    private boolean take(String scope, EmailAddress email) {
        var mailbox = keyOf(email, scope);
        return count(currentNetwork() + " " + mailbox) <= LINKS_MAX
                && count(mailbox) <= TOTAL_LINKS_MAX;
    }

    private static String keyOf(EmailAddress email, String scope) {
        return email.mailbox() + (email.value().contains("+") ? " tagged" : "") + scope;
    }

    private static String currentNetwork() {
        var request = (ServletRequestAttributes) RequestContextHolder.currentRequestAttributes();
        return ClientNetwork.of(request.getRequest());
    }

    private long count(String key) {
        return links.add(hashOf(key));
    }

    private String hashOf(String key) {
        return FixedWindowCounter.keyOf(secret.hmac(Purpose.MAILBOXES, key));
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(links.retentionPolicy());
    }
}
