package com.winemall.notification.sending;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.notification.content.MailKind;
import com.winemall.notification.mail.MailId;
import com.winemall.notification.mail.MailPriority;
import com.winemall.notification.mail.MailRepository;
import com.winemall.notification.mail.MailSettings;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.security.FixedWindowCounter;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Limits the mails that a customer can cause in a day without paying, for example by ordering a
/// wine that is sold out. This protects a stranger whose address was used to sign up, and the
/// shop's daily quota at its mail provider.
///
/// A withheld mail keeps its row, so the audit finds it and support can see why it was not sent.
final class MailQuotaLimiter {

    /// All unconfirmed addresses that differ only in dots and `+tags` share this many mails.
    static final int UNCONFIRMED_MAX = 10;

    private final JdbcClient jdbc;
    private final MailSettings settings;
    private final FixedWindowCounter counted;

    MailQuotaLimiter(JdbcClient jdbc, MailSettings settings, Clock clock) {
        this.jdbc = jdbc;
        this.settings = settings;
        var table = new FixedWindowCounter.Table("mail_quota", "holder", "bytea", "mails");
        this.counted = new FixedWindowCounter(jdbc, clock, table, Duration.ofDays(1));
    }

    /// Counts the mails to unconfirmed addresses and those beyond a customer's share, and withdraws
    /// those that exceed their quota. Retries, and mails that staff send again, do not count.
    ///
    /// @param claimed the emails that this instance has just claimed
    /// @return the mails that may be sent
    List<ClaimedMail> withdrawExcess(List<ClaimedMail> claimed) {
        if (claimed.isEmpty()) {
            return claimed;
        }
        var limited = limitedOf(claimed);
        Map<String, Integer> mails = new HashMap<>();
        limited.forEach(mail -> mails.merge(mail.holder(), 1, Integer::sum));
        var totals = new HashMap<>(counted.add(mails));
        Set<MailId> excess = new HashSet<>();
        for (var mail : limited) {
            int max = mail.isUnconfirmed() ? UNCONFIRMED_MAX : settings.beyondShareMax();
            int earlierMails = totals.merge(mail.holder(), -1, Integer::sum);
            if (earlierMails >= max) {
                excess.add(mail.id());
            }
        }
        if (!excess.isEmpty()) {
            withdraw(excess);
        }
        return claimed.stream().filter(mail -> !excess.contains(mail.id())).toList();
    }

    RetentionPolicy retentionPolicy() {
        return counted.retentionPolicy();
    }

    /// Returns the mails that count, newest first.
    private List<LimitedMail> limitedOf(List<ClaimedMail> claimed) {
        return jdbc.sql(
                        """
                        select m.id, c.unconfirmed, sha256(convert_to(
                                   case when c.unconfirmed
                                        then regexp_replace(lower(c.email), '[+][^@]*|[.]', '', 'g')
                                        else c.id::text
                                   end, 'UTF8')) as holder
                        from mail m
                        join customer c on c.id = m.customer_id
                        where m.id = any(:ids::uuid[])
                          and (c.unconfirmed or m.priority = :beyondShare)
                          and m.kind <> all(:alwaysSent::text[])
                          and m.attempts = 1
                          and not exists (select from mail_resend where mail_id = m.id)
                        order by m.id desc
                        """)
                .param("ids", texts(claimed, ClaimedMail::id))
                .param("beyondShare", MailPriority.BEYOND_SHARE.rank)
                .param("alwaysSent", texts(MailKind.ALWAYS_SENT, kind -> kind))
                .query((row, number) ->
                        new LimitedMail(
                                MailRepository.id(row, number),
                                row.getBoolean("unconfirmed"),
                                FixedWindowCounter.keyOf(row.getBytes("holder"))))
                .list();
    }

    /// Waiting for a locked email could deadlock, so that one is left for its next attempt.
    private void withdraw(Set<MailId> mails) {
        jdbc.sql(
                        """
                        update mail m
                        set status = 'WITHDRAWN', claim = null, attempts = 0,
                            last_error = 'too many mails in one day to '
                                || case when c.unconfirmed then 'an unconfirmed address'
                                        else 'this customer' end
                        from customer c
                        where c.id = m.customer_id
                          and m.id = any(array(select id from mail
                                               where id = any(:ids::uuid[])
                                                 and claim is not null and attempts = 1
                                               for no key update skip locked))
                        """)
                .param("ids", texts(mails, id -> id))
                .update();
    }

    /// @param holder the key of the mailbox or the customer that the mail counts against
    private record LimitedMail(MailId id, boolean isUnconfirmed, String holder) {}
}
