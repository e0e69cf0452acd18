package com.winemall.notification.email;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import java.time.Clock;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Sends emails again at the request of staff, and records these requests in the table
/// `email_resend`.
@Repository
public class EmailResendRepository {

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
}
