package com.winemall.orchestrator.saga.kafka;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.messaging.MessageCodec;
import com.winemall.starter.messaging.MessagePublisher;
import com.winemall.starter.messaging.Received;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Parks out-of-order replies whose saga does not exist yet. Commands are sent only after the
/// commit, so this normally cannot happen. After a database restore, however, Kafka may deliver a
/// reply before the event that restarts its saga. Retrying it in place would cause head-of-line
/// blocking for other sagas.
///
/// A parked reply is republished once its saga exists. An expired one is also republished, and then
/// dead-lettered.
@Component
public class EarlyReplyJob implements PollingJob {

    private static final Duration AGE_MAX = Duration.ofMinutes(10);

    private static final Logger log = LoggerFactory.getLogger(EarlyReplyJob.class);

    private static final SqlTable<EarlyReply> TABLE =
            SqlTable.of(
                    "early_reply",
                    "order_id, message_id",
                    RecordMapper.of(EarlyReply.class).json("reply"));

    private final JdbcClient jdbc;
    private final MessagePublisher publisher;
    private final MessageCodec codec;
    private final Clock clock;

    EarlyReplyJob(JdbcClient jdbc, MessagePublisher publisher, MessageCodec codec, Clock clock) {
        this.jdbc = jdbc;
        this.publisher = publisher;
        this.codec = codec;
        this.clock = clock;
    }

    /// Parks the replies, ignoring duplicates.
    ///
    /// @throws IllegalStateException if one of them is too old
    public void park(Collection<Received<SagaReply>> replies) {
        if (replies.isEmpty()) {
            return;
        }
        var tooOld = clock.instant().minus(AGE_MAX);
        for (var received : replies) {
            if (received.time().isBefore(tooOld)) {
                throw new IllegalStateException(
                        "no saga for order %s, reply sent at %s"
                                .formatted(received.message().orderId(), received.time()));
            }
        }
        var rows = replies.stream().map(this::toRow).toList();
        jdbc.sql(TABLE.insert() + " on conflict do nothing")
                .params(TABLE.parameters(rows))
                .update();
    }

    @Override
    public String jobName() {
        return "early-replies";
    }

    @Override
    public String dueCondition() {
        return "exists (select from early_reply)";
    }

    /// Sends before the commit (at-least-once delivery). A crash in between causes harmless
    /// duplicates.
    @Override
    public int handleDue(int max) {
        var replies = removeDue(clock.instant().minus(AGE_MAX), max);
        if (!replies.isEmpty()) {
            log.atInfo().addKeyValue("replies", replies.size()).log("early replies republished");
            publisher.sendRecords(replies);
        }
        return replies.size();
    }

    /// Deletes and returns replies whose saga exists now, or that were sent before `sentBefore`.
    public List<ProducerRecord<String, byte[]>> removeDue(Instant sentBefore, int max) {
        return jdbc
                .sql(
                        """
                        with taken as materialized (
                            select early.order_id, early.message_id
                            from early_reply early
                            where early.sent_at < :sentBefore
                               or exists (select from saga where saga.order_id = early.order_id)
                            limit :max
                            for update skip locked)
                        delete from early_reply
                        where (order_id, message_id) in (select order_id, message_id from taken)
                        returning order_id, message_id, sent_at, traceparent, type, reply
                        """)
                .param("sentBefore", utc(sentBefore))
                .param("max", max)
                .query(TABLE)
                .list()
                .stream()
                .map(this::toRecord)
                .toList();
    }

    private EarlyReply toRow(Received<SagaReply> received) {
        var reply = received.message();
        return new EarlyReply(
                reply.orderId(),
                received.id(),
                received.time(),
                received.traceparent(),
                Topic.nameOf(reply.getClass()),
                new String(codec.value(reply), UTF_8));
    }

    /// Builds the Kafka record of a stored reply, with its original id and time.
    private ProducerRecord<String, byte[]> toRecord(EarlyReply row) {
        return codec.encode(
                Topics.ORCHESTRATOR_REPLIES.name(),
                row.orderId().toString(),
                row.type(),
                row.messageId(),
                row.sentAt(),
                row.traceparent(),
                row.reply().getBytes(UTF_8));
    }

    private record EarlyReply(
            OrderId orderId,
            String messageId,
            Instant sentAt,
            @Nullable String traceparent,
            String type,
            String reply) {}
}
