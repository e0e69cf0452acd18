package com.winemall.notification.order;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.reply.WinnerNotified;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.Email;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Notifies order-service when the email to the winner of a ballot has been sent, because the time
/// to pay starts then. An email that will never be sent is reported, too, so that the bottles move
/// on.
@Component
class WinnerEmailReportJob implements PollingJob {

    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final Clock clock;

    WinnerEmailReportJob(JdbcClient jdbc, Outbox outbox, Clock clock) {
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.clock = clock;
    }

    /// Marks those of these new emails that go to winners.
    void track(List<Email> written) {
        var wins =
                written.stream()
                        .filter(it ->
                                it.content() instanceof OrderEmail.PaymentRequest order
                                        && order.won() != null)
                        .toList();
        if (!wins.isEmpty()) {
            jdbc.sql("update email set awaited = true where id = any(:ids::uuid[])")
                    .param("ids", texts(wins, Email::id))
                    .update();
        }
    }

    @Override
    public String jobName() {
        return "winners-emails";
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
                    Topics.ORDER_REPLIES, id.value(), new WinnerNotified(id, orderId, at));
        }
    }
}
