package com.winemall.notification.mail;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import java.time.Clock;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Sends mails again at the request of staff, and keeps these requests in the table `mail_resend`.
@Repository
public class MailResendRepository {

    private final JdbcClient jdbc;
    private final Clock clock;

    MailResendRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Makes a mail due again that is SENT, FAILED, IN_DOUBT or SUPPRESSED, and records who asked
    /// for it.
    ///
    /// @return false if it has another status, has expired, or cannot be delivered
    public boolean resend(MailId id, String requestedBy) {
        int resent =
                jdbc.sql(
                                """
                                with before as (
                                    select m.id, m.status, m.attempts, m.message_id, m.last_error
                                    from mail m
                                    left join customer c on c.id = m.customer_id
                                    where m.id = :id
                                      and m.status in ('SENT', 'FAILED', 'IN_DOUBT', 'SUPPRESSED')
                                      and not coalesce(c.has_left, false)
                                      and not exists (
                                          select 1
                                          from mail_suppression s
                                          where s.address = lower(coalesce(m.address, c.email))
                                            and s.lifted_at is null)
                                      and (m.expires_at is null or m.expires_at > :now)
                                    for update of m),
                                again as (
                                    update mail m
                                    set status = 'PENDING', attempts = 0, claim = null,
                                        handed_at = null, priority = default,
                                        due_at = :now, asked_at = :now
                                    from before
                                    where m.id = before.id)
                                insert into mail_resend (
                                    mail_id, requested_by, requested_at, previous_status,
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
}
