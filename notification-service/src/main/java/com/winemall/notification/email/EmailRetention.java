package com.winemall.notification.email;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.PersonalField;
import com.winemall.settings.installation.RetentionPeriods;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Deletes old emails and the addresses of former customers. Emails about orders are kept longer
/// than others, because they are part of a contract.
@Component
public class EmailRetention implements RetentionPolicyProvider {

    private static final List<EmailKind> WITH_PERSONAL_FIELDS =
            Arrays.stream(EmailKind.values())
                    .filter(it -> !PersonalField.of(it).isEmpty())
                    .toList();

    /// The SQL expression for the `content` of an email to a former customer: each [PersonalField]
    /// of its `kind` is erased.
    static final String ANONYMIZED_CONTENT =
            WITH_PERSONAL_FIELDS.stream()
                    .map(it -> "when '%s' then %s::json".formatted(it, erasedContent(it)))
                    .collect(Collectors.joining(" ", "case kind ", " else content end"));

    /// An SQL list. With literals, PostgreSQL can use the partial index `email_notice_age`.
    private static final String ABOUT_ORDERS =
            Arrays.stream(EmailKind.values())
                    .filter(EmailKind::isAboutOrder)
                    .map(kind -> "'" + kind + "'")
                    .collect(Collectors.joining(", "));

    private final JdbcClient jdbc;
    private final RetentionPeriods retention;
    private final Clock clock;

    EmailRetention(JdbcClient jdbc, RetentionPeriods retention, Clock clock) {
        this.jdbc = jdbc;
        this.retention = retention;
        this.clock = clock;
    }

    /// Deletes everything that contains the addresses of customers who have deleted their accounts:
    /// emails that were sent to a plain address instead of a user, error texts from the provider,
    /// delivery addresses, the texts of sent emails, and suppressions. A suppression stays while a
    /// guest or an account has the same address.
    public void eraseAddresses(Collection<CustomerId> customers) {
        if (customers.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        with former as (
                            select id::text as id, lower(email) as email
                            from unnest(:customers::uuid[]) as former (id)
                            left join customer using (id)),
                        suppressed as (
                            delete from email_suppression using former
                            where address = former.email
                              and not exists (select from customer other
                                              where lower(other.email) = former.email
                                                and other.id <> all(:customers::uuid[]))),
                        erased as (
                            update email
                            set last_error = 'deleted with the account'
                            from former
                            where customer_id = former.id::uuid and last_error is not null),
                        erased_resends as (
                            update email_resend
                            set previous_error = 'deleted with the account'
                            from email, former
                            where email_id = email.id and customer_id = former.id::uuid
                              and previous_error is not null),
                        addressed as (
                            select unnest(array(
                                select id from email
                                where cause between former.id || '/' and former.id || '/z'
                                  and address is not null)) as id
                            from former),
                        resent as (
                            delete from email_resend using addressed where email_id = addressed.id)
                        delete from email using addressed where email.id = addressed.id
                        """)
                .param("customers", texts(customers, id -> id))
                .update();
        jdbc.sql(
                        """
                        update email
                        set content = %s
                        where customer_id = any(:customers::uuid[]) and kind = any(:kinds::text[])
                        """
                                .formatted(ANONYMIZED_CONTENT))
                .param("customers", texts(customers, id -> id))
                .param("kinds", texts(WITH_PERSONAL_FIELDS, EmailKind::name))
                .update();
        // An empty text also keeps an email that is being sent from storing its text afterwards.
        jdbc.sql("update email set sent_text = '' where customer_id = any(:customers::uuid[])")
                .param("customers", texts(customers, id -> id))
                .update();
    }

    private static String erasedContent(EmailKind kind) {
        var content = "content::jsonb";
        for (var field : PersonalField.of(kind)) {
            var path = "'{" + String.join(",", field.path()) + "}'";
            content =
                    field.replacement() == null
                            ? "(%s #- %s)".formatted(content, path)
                            : replacedIfPresent(content, path, field.replacement());
        }
        return content;
    }

    private static String replacedIfPresent(String content, String path, String replacement) {
        return """
        jsonb_set_lax(%1$s, %2$s,
            case when content::jsonb #>> %2$s is not null then '"%3$s"'::jsonb end,
            false, 'return_target')
        """
                .formatted(content, path, replacement);
    }

    /// Returns whether the emails about something that happened at this time are still stored.
    public boolean retainsEmailsOf(Instant time) {
        return time.isAfter(clock.instant().minus(retention.notices()));
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.removedBy(
                                (_, before, max) ->
                                        deleteEmails(
                                                clock.instant().minus(retention.contracts()),
                                                before,
                                                max),
                                retention.notices())
                        .rarely());
    }

    /// IDs are time-ordered, so the primary key finds the oldest order emails.
    ///
    /// @param before the retention cut-off for order emails
    /// @param noticesBefore all other emails are deleted if they are older than this
    int deleteEmails(Instant before, Instant noticesBefore, int max) {
        return jdbc.sql(
                        """
                        with oldest as (
                            select id, created_at from email
                            where status not in ('PENDING', 'SENDING')
                            order by id
                            limit :max),
                        notices as (
                            select id from email
                            where created_at < :noticesBefore and kind not in (%s)
                              and status not in ('PENDING', 'SENDING')
                            order by created_at
                            limit :max),
                        old as materialized (
                            select id
                            from email
                            where id = any(array(select id from oldest
                                                 where created_at < least(:before, :noticesBefore)
                                                 union all
                                                 select id from notices))
                              and status not in ('PENDING', 'SENDING')
                            limit :max
                            for update skip locked),
                        resent as (
                            delete from email_resend using old where email_id = old.id)
                        delete from email using old where email.id = old.id
                        """
                                .formatted(ABOUT_ORDERS))
                .param("before", utc(before))
                .param("noticesBefore", utc(noticesBefore))
                .param("max", max)
                .update();
    }
}
