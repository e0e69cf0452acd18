package com.winemall.notification.sending;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.notification.content.MailKind;
import com.winemall.notification.mail.MailPriority;
import com.winemall.notification.mail.MailSettings;
import com.winemall.notification.mail.Mails;
import java.time.Clock;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Limits the mails that a customer can cause in a day without paying, for example by ordering a
/// wine that is sold out. This protects a stranger whose address was used to sign up, and the
/// shop's daily quota at its mail provider.
///
/// A withheld mail keeps its row, so the audit finds it and support can see why it was not sent.
final class MailQuotas {

    /// All unconfirmed addresses that differ only in dots and `+tags` share this many mails.
    static final int UNCONFIRMED_MAX = 10;

    private final JdbcClient jdbc;
    private final MailSettings settings;
    private final Clock clock;

    MailQuotas(JdbcClient jdbc, MailSettings settings, Clock clock) {
        this.jdbc = jdbc;
        this.settings = settings;
        this.clock = clock;
    }

    /// Counts the mails to unconfirmed addresses and those beyond a customer's share, and withdraws
    /// those that exceed their quota. Retries, and mails that staff send again, do not count.
    /// Instances claim one after the other, so they cannot deadlock here.
    ///
    /// @param claimed in the current transaction
    /// @return the mails that may be sent
    List<ClaimedMail> withdrawExcess(List<ClaimedMail> claimed) {
        if (claimed.isEmpty()) {
            return claimed;
        }
        jdbc.sql("delete from mail_allowance where since < :now - interval '1 day'")
                .param("now", utc(clock.instant()))
                .update();
        var withdrawn =
                jdbc.sql(
                                """
                                with limited as (
                                    select m.id, c.unconfirmed, sha256(convert_to(
                                               case when c.unconfirmed
                                                    then regexp_replace(lower(c.email),
                                                                        '[+][^@]*|[.]', '', 'g')
                                                    else c.id::text
                                               end, 'UTF8')) as holder
                                    from mail m
                                    join customer c on c.id = m.customer_id
                                    where m.id = any(:ids::uuid[])
                                      and (c.unconfirmed or m.priority = :beyondShare)
                                      and m.kind <> all(:alwaysSent::text[])
                                      and m.attempts = 1
                                      and not exists (select from mail_resend where mail_id = m.id)),
                                counted as (
                                    insert into mail_allowance as used (holder, mails, since)
                                    select holder, count(*), :now from limited group by holder
                                    on conflict (holder) do update
                                        set mails = used.mails + excluded.mails
                                    returning holder, mails),
                                numbered as (
                                    select id, unconfirmed, mails + 1 - row_number() over (
                                               partition by holder order by id desc) as number
                                    from limited join counted using (holder))
                                update mail m
                                set status = 'WITHDRAWN', claim = null, attempts = 0,
                                    last_error = 'too many mails in one day to '
                                        || case when unconfirmed then 'an unconfirmed address'
                                                else 'this customer' end
                                from numbered
                                where m.id = numbered.id
                                  and number > case when unconfirmed then :unconfirmedMax
                                                    else :beyondShareMax end
                                returning m.id
                                """)
                        .param("now", utc(clock.instant()))
                        .param("ids", texts(claimed, ClaimedMail::id))
                        .param("beyondShare", MailPriority.BEYOND_SHARE.rank)
                        .param("alwaysSent", texts(MailKind.ALWAYS_SENT, kind -> kind))
                        .param("unconfirmedMax", UNCONFIRMED_MAX)
                        .param("beyondShareMax", settings.beyondShareMax())
                        .query(Mails::id)
                        .set();
        return claimed.stream().filter(mail -> !withdrawn.contains(mail.id())).toList();
    }
}
