package com.winemall.notification.email;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.OfferEmail;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Sends emails again, at the request of staff or because they are in doubt, and records this in
/// the table `email_resend`.
@Repository
public class EmailResendRepository {

    private static final List<String> RESENT_IN_DOUBT =
            EmailKind.namesOf(EmailKind::isResentInDoubt);

    /// The kinds that describe a state, which any later email about their subject may have changed.
    private static final List<String> STATES =
            EmailKind.namesOf(
                    kind -> kind.is(OfferEmail.class) || kind == EmailKind.PICKUP_REMINDER);

    private static final List<String> LINKS =
            EmailKind.namesOf(kind -> kind.is(EmailContent.WithLink.class));

    private final JdbcClient jdbc;
    private final Clock clock;

    EmailResendRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Makes an email due again that is SENT, FAILED, IN_DOUBT or SUPPRESSED, and records who
    /// requested it.
    ///
    /// @return false if it has another status, has expired, or cannot be delivered
    public boolean resend(EmailId id, String requestedBy) {
        int resent =
                jdbc.sql(
                                """
                                with before as (
                                    select m.id, m.status, m.attempts, m.message_id, m.last_error
                                    from email m
                                    left join customer c on c.id = m.customer_id
                                    where m.id = :id
                                      and m.status in ('SENT', 'FAILED', 'IN_DOUBT', 'SUPPRESSED')
                                      and not coalesce(c.deleted, false)
                                      and not exists (
                                          select 1
                                          from email_suppression s
                                          where s.address = lower(coalesce(m.address, c.email))
                                            and s.lifted_at is null)
                                      and (m.expires_at is null or m.expires_at > :now)
                                    for update of m),
                                again as (
                                    update email m
                                    set status = 'PENDING', attempts = 0, claim = null,
                                        submitted_at = null, priority = default,
                                        due_at = :now, first_due_at = :now
                                    from before
                                    where m.id = before.id)
                                insert into email_resend (
                                    email_id, requested_by, requested_at, previous_status,
                                    previous_attempts, previous_message_id, previous_error)
                                select id, :requestedBy, :now, status, attempts,
                                       message_id, last_error
                                from before
                                """)
                        .param("now", utc(clock.instant()))
                        .param("id", id.value())
                        .param("requestedBy", requestedBy)
                        .update();
        return resent > 0;
    }

    /// Makes the emails in doubt due again, each only once, if their kind [allows
    /// it][EmailKind#isResentInDoubt]. One that a later email has replaced is cancelled instead,
    /// and so is one that its claim finds to be expired or settled.
    ///
    /// An email is left to staff if it is so old that its cause may have been settled and forgotten
    /// since.
    ///
    /// @return the emails that are due again
    public Set<EmailId> resendInDoubt() {
        var now = clock.instant();
        return jdbc.sql(
                        """
                        with before as materialized (
                            select id, status, attempts, message_id, last_error,
                                   exists (select from email later where %s offset 0)
                                   or kind = any(:states::text[])
                                      and exists (select from email later
                                                  where later.customer_id = earlier.customer_id
                                                    and later.created_at > earlier.created_at
                                                    and %2$s
                                                  offset 0)
                                   or kind = any(:links::text[])
                                      and exists (select from email later
                                                  where lower(later.address) = lower(earlier.address)
                                                    and later.kind = earlier.kind
                                                    and later.first_due_at > earlier.first_due_at
                                                    and %2$s
                                                  offset 0) as is_replaced
                            from email earlier
                            where status = 'IN_DOUBT' and kind = any(:kinds::text[])
                              and submitted_at > :oldest
                              and not exists (select from email_resend
                                              where email_id = earlier.id and previous_status = 'IN_DOUBT')
                            for update of earlier skip locked),
                        again as (
                            update email m
                            set status = case when is_replaced then 'WITHDRAWN' else 'PENDING' end,
                                attempts = 0, claim = null, submitted_at = null, due_at = :now
                            from before
                            where m.id = before.id)
                        insert into email_resend (
                            email_id, requested_by, requested_at, previous_status,
                            previous_attempts, previous_message_id, previous_error)
                        select id, 'notification-service', :now, status, attempts, message_id, last_error
                        from before
                        where not is_replaced
                        returning email_id as id
                        """
                                .formatted(
                                        OutdatedEmails.LATER_OUTDATES_EARLIER,
                                        OutdatedEmails.SAME_SUBJECT))
                .param("now", utc(now))
                .param("oldest", utc(now.minus(OrderReminderRepository.SETTLED_RETENTION)))
                .param("kinds", texts(RESENT_IN_DOUBT, name -> name))
                .param("states", texts(STATES, name -> name))
                .param("links", texts(LINKS, name -> name))
                .query(RecordMapper.column(EmailId.class))
                .set();
    }
}
