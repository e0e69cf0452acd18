package com.winemall.notification.sending;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.Mailbox;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.EmailPriority;
import com.winemall.notification.email.EmailSettings;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.security.FixedWindowCounter;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Limits the emails that a customer can cause in a day without paying, for example by ordering a
/// wine that is sold out. This protects a stranger whose address was used to sign up, and the
/// shop's daily quota at its email provider.
///
/// A withheld email keeps its row, so the audit finds it and support can see why it was not sent.
final class EmailQuotaLimiter {

    /// All guests of one [Mailbox] share this many emails, and so do its unconfirmed accounts.
    /// Neither counts against the other, or against the account that has confirmed it.
    static final int UNCONFIRMED_MAX = 10;

    /// The SQL condition for an email that may have to be counted.
    static final String HAS_QUOTA =
            "(unconfirmed or priority = " + EmailPriority.BEYOND_SHARE.rank + ")";

    private final JdbcClient jdbc;
    private final EmailSettings settings;
    private final FixedWindowCounter counted;

    EmailQuotaLimiter(JdbcClient jdbc, EmailSettings settings, Clock clock) {
        this.jdbc = jdbc;
        this.settings = settings;
        var table = new FixedWindowCounter.Table("email_quota", "holder", "bytea", "emails");
        this.counted = new FixedWindowCounter(jdbc, clock, table, Duration.ofDays(1));
    }

    /// Counts the emails to unconfirmed addresses and those beyond a customer's share, and cancels
    /// those that exceed their quota. Retries, and emails that are resent, do not count.
    ///
    /// @param claimed the emails that this instance has just claimed
    /// @return the emails that may be sent
    List<ClaimedEmail> cancelExcess(List<ClaimedEmail> claimed) {
        var limited = limitedOf(claimed);
        Map<String, Integer> emails = new HashMap<>();
        limited.forEach(email -> emails.merge(email.holder(), 1, Integer::sum));
        var totals = new HashMap<>(counted.add(emails));
        Set<EmailId> excess = new HashSet<>();
        for (var email : limited) {
            int max = email.unconfirmed() ? UNCONFIRMED_MAX : settings.beyondShareMax();
            int earlierEmails = totals.merge(email.holder(), -1, Integer::sum);
            if (earlierEmails >= max) {
                excess.add(email.id());
            }
        }
        if (!excess.isEmpty()) {
            cancel(excess);
        }
        return claimed.stream().filter(email -> !excess.contains(email.id())).toList();
    }

    RetentionPolicy retentionPolicy() {
        return counted.retentionPolicy();
    }

    /// Returns the emails that count, newest first.
    private List<LimitedEmail> limitedOf(List<ClaimedEmail> claimed) {
        return jdbc.sql(
                        """
                        select m.id, m.customer_id, c.email, c.unconfirmed, c.guest
                        from email m
                        join customer c on c.id = m.customer_id
                        where m.id = any(:ids::uuid[])
                          and %s
                          and m.kind <> all(:alwaysSent::text[])
                          and m.attempts = 1
                          and not exists (select from email_resend where email_id = m.id)
                        order by m.id desc
                        """
                                .formatted(HAS_QUOTA))
                .param("ids", texts(claimed, ClaimedEmail::id))
                .param("alwaysSent", texts(EmailKind.ALWAYS_SENT, kind -> kind))
                .query(RecordMapper.of(LimitedEmail.class))
                .list();
    }

    /// Waiting for a locked email could deadlock, so that one is left for its next attempt.
    private void cancel(Set<EmailId> emails) {
        jdbc.sql(
                        """
                        update email m
                        set status = 'WITHDRAWN', claim = null, attempts = 0,
                            last_error = 'too many emails in one day to '
                                || case when c.unconfirmed then 'an unconfirmed address'
                                        else 'this customer' end
                        from customer c
                        where c.id = m.customer_id
                          and m.id = any(array(select id from email
                                               where id = any(:ids::uuid[])
                                                 and claim is not null and attempts = 1
                                               for no key update skip locked))
                        """)
                .param("ids", texts(emails, id -> id))
                .update();
    }

    private record LimitedEmail(
            EmailId id, CustomerId customerId, String email, boolean unconfirmed, boolean guest) {

        /// Returns the key of the mailbox or the customer that the email counts against.
        String holder() {
            var holder =
                    unconfirmed
                            ? (guest ? "guest " : "") + Mailbox.of(email)
                            : customerId.toString();
            return FixedWindowCounter.keyOf(Sha256.of(holder));
        }
    }
}
