package com.winemall.notification.order;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.reply.CustomerNotified;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.email.EmailId;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Notifies order-service when the payment request of an unattended order has been sent, because
/// the time to pay starts then. An email that will never be sent is reported, too, so that the
/// bottles move on.
@Component
class PaymentRequestReportJob implements PollingJob {

    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final Clock clock;

    PaymentRequestReportJob(JdbcClient jdbc, Outbox outbox, Clock clock) {
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.clock = clock;
    }

    /// Marks the new emails that have to be reported.
    void track(Set<EmailId> requests) {
        if (!requests.isEmpty()) {
            jdbc.sql("update email set awaited = true where id = any(:ids::uuid[])")
                    .param("ids", texts(requests, EmailId::value))
                    .update();
        }
    }

    @Override
    public String jobName() {
        return "payment-request-reports";
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public String dueCondition() {
        return """
        exists (select from email
                where awaited and status not in ('WAITING_FOR_ADDRESS', 'PENDING', 'SENDING'))
        """;
    }

    @Override
    public int handleDue(int max) {
        var reports =
                jdbc
                        .sql(
                                """
                                with finished as materialized (
                                    select id from email
                                    where awaited
                                      and status not in ('WAITING_FOR_ADDRESS', 'PENDING', 'SENDING')
                                    limit :max
                                    for update skip locked)
                                update email set awaited = false
                                from finished
                                where email.id = finished.id
                                returning cause::uuid as order_id, coalesce(sent_at, :now) as at
                                """)
                        .param("now", utc(clock.instant()))
                        .param("max", max)
                        .query(RecordMapper.of(Notified.class))
                        .list()
                        .stream()
                        .map(Notified::report)
                        .toList();
        outbox.add(reports);
        return reports.size();
    }

    private record Notified(OrderId orderId, Instant at) {

        Outgoing report() {
            var id = new CommandId(orderId + "/notified");
            return Outgoing.to(
                    Topics.ORDER_REPLIES, id.value(), new CustomerNotified(id, orderId, at));
        }
    }
}
