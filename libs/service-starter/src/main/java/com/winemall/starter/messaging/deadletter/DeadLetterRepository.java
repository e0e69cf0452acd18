package com.winemall.starter.messaging.deadletter;

import static com.winemall.starter.database.jdbc.SqlArrays.bytes;
import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.messaging.DeadRecord;
import com.winemall.starter.messaging.deadletter.DeadLetter.Action;
import com.winemall.starter.messaging.deadletter.DeadLetter.Status;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import tools.jackson.databind.json.JsonMapper;

/// The tables `dead_letter` and `dead_letter_action`.
final class DeadLetterRepository implements RetentionPolicyProvider {

    /// This is three times as long as the dead-letter topics keep their records in production, so a
    /// deleted dead letter cannot be collected again.
    private static final Duration RETENTION = Duration.ofDays(90);

    private static final String LETTER =
            """
            id, topic, consumer, record_partition as partition, record_offset as "offset",
            record_sent_at as sent_at, message_key as key, headers, payload as value, error,
            attempts, dead_lettered_at as at, status,
            (select coalesce(json_agg(json_build_object('kind', kind, 'by', actor, 'at', at,
                                                        'reason', reason, 'error', action.error)
                                      order by action.id), '[]')
             from dead_letter_action action
             where dead_letter_id = dead_letter.id) as actions
            """;

    private final JdbcClient jdbc;
    private final IdGenerator ids;
    private final JsonMapper json = JsonMapper.builder().build();

    DeadLetterRepository(JdbcClient jdbc, IdGenerator ids) {
        this.jdbc = jdbc;
        this.ids = ids;
    }

    /// Stores the dead letters, and skips those that are stored already.
    void insert(List<DeadRecord> letters) {
        jdbc.sql(
                        """
                        insert into dead_letter (id, topic, consumer, record_partition,
                                                 record_offset, record_sent_at, message_key,
                                                 message_id, type, headers, payload, error,
                                                 attempts, dead_lettered_at, status)
                        select *, 'WAITING'
                        from unnest(:ids::uuid[], :topics::text[], :consumers::text[],
                                    :partitions::integer[], :offsets::bigint[],
                                    :sentAts::timestamptz[], :keys::text[], :messageIds::text[],
                                    :types::text[], :headers::json[], :payloads::bytea[],
                                    :errors::text[], :attempts::integer[], :ats::timestamptz[])
                        on conflict on constraint dead_letter_once_per_record do nothing
                        """)
                .param("ids", texts(letters, _ -> ids.next()))
                .param("topics", texts(letters, DeadRecord::topic))
                .param("consumers", texts(letters, DeadRecord::consumer))
                .param("partitions", ints(letters, DeadRecord::partition))
                .param("offsets", longs(letters, DeadRecord::offset))
                .param("sentAts", texts(letters, DeadRecord::sentAt))
                .param("keys", texts(letters, letter -> storable(letter.key())))
                .param("messageIds", texts(letters, letter -> header(letter, "ce_id")))
                .param("types", texts(letters, letter -> header(letter, "ce_type")))
                .param("headers", texts(letters, it -> json.writeValueAsString(it.headers())))
                .param("payloads", bytes(letters, DeadRecord::value))
                .param("errors", texts(letters, letter -> storable(letter.error())))
                .param("attempts", ints(letters, DeadRecord::attempts))
                .param("ats", texts(letters, DeadRecord::at))
                .update();
    }

    /// Newest first.
    List<DeadLetter> search(Search search, long offset, int limit) {
        return filtered(
                        """
                        select %s
                        from dead_letter
                        where %%s
                        order by dead_lettered_at desc, id desc
                        offset :offset
                        limit :limit
                        """
                                .formatted(LETTER),
                        search)
                .param("offset", offset)
                .param("limit", limit)
                .query(this::letter)
                .list();
    }

    long count(Search search) {
        return filtered("select count(*) from dead_letter where %s", search)
                .query(Long.class)
                .single();
    }

    Optional<DeadLetter> find(UUID id) {
        return jdbc.sql("select " + LETTER + " from dead_letter where id = :id")
                .param("id", id)
                .query(this::letter)
                .optional();
    }

    /// Locks the row until the end of the transaction.
    Optional<DeadLetter> lock(UUID id) {
        return jdbc.sql("select id from dead_letter where id = :id for update")
                .param("id", id)
                .query(UUID.class)
                .optional()
                .flatMap(this::find);
    }

    /// Stores what an operator did, and its result.
    DeadLetter add(Action action, DeadLetter letter, Status status) {
        jdbc.sql(
                        """
                        update dead_letter
                        set status = :status,
                            attempts = attempts + :attempts,
                            error = coalesce(:error, error)
                        where id = :id
                        """)
                .param("id", letter.id())
                .param("status", status.name())
                .param("attempts", action.kind() == DeadLetter.Kind.REDRIVE ? 1 : 0)
                .param("error", storable(action.error()))
                .update();
        jdbc.sql(
                        """
                        insert into dead_letter_action (dead_letter_id, kind, actor, at, reason,
                                                        error)
                        values (:id, :kind, :by, :at, :reason, :error)
                        """)
                .param("id", letter.id())
                .param("kind", action.kind().name())
                .param("by", action.by())
                .param("at", utc(action.at()))
                .param("reason", action.reason())
                .param("error", storable(action.error()))
                .update();
        return find(letter.id()).orElseThrow();
    }

    /// A dead letter that still waits is never deleted.
    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable(
                        "dead_letter",
"""
status <> 'WAITING' and dead_lettered_at < :before
and not exists (select from dead_letter_action
                where dead_letter_id = dead_letter.id and at >= :before)
""",
                        RETENTION));
    }

    /// Number of waiting dead letters by topic and consumer.
    List<DeadLetterCount> waiting() {
        return jdbc.sql(
                        """
                        select topic, consumer, count(*) as waiting
                        from dead_letter
                        where status = 'WAITING'
                        group by topic, consumer
                        order by topic, consumer
                        """)
                .query(RecordMapper.of(DeadLetterCount.class))
                .list();
    }

    private StatementSpec filtered(String sql, Search search) {
        List<String> conditions = new ArrayList<>(List.of("true"));
        if (search.topic() != null) {
            conditions.add("topic = :topic");
        }
        if (search.status() != null) {
            conditions.add("status = '" + search.status() + "'");
        }
        if (search.q() != null) {
            conditions.add(
                    """
                    (:q in (id::text, message_key, message_id, type)
                     or position(:q in error) > 0
                     or position(convert_to(:q, 'UTF8') in payload) > 0)
                    """);
        }
        return jdbc.sql(sql.formatted(String.join(" and ", conditions)))
                .param("topic", search.topic())
                .param("q", search.q());
    }

    private DeadLetter letter(ResultSet row, int number) throws SQLException {
        return new DeadLetter(
                row.getObject("id", UUID.class),
                RecordMapper.read(row, DeadRecord.class),
                Status.valueOf(row.getString("status")),
                List.of(json.readValue(row.getString("actions"), Action[].class)));
    }

    private static @Nullable String header(DeadRecord letter, String name) {
        return storable(letter.headers().get(name));
    }

    /// PostgreSQL cannot store U+0000 in a text.
    private static @Nullable String storable(@Nullable String text) {
        return text == null ? null : text.replace('\0', '\uFFFD');
    }

    /// Filters; null matches everything.
    ///
    /// @param q the ID, key, message ID or type, or a part of the error or payload
    record Search(@Nullable String topic, @Nullable Status status, @Nullable String q) {

        /// HTML forms send empty fields as blank strings.
        Search {
            topic = topic == null || topic.isBlank() ? null : topic;
            q = q == null || q.isBlank() ? null : q;
        }
    }

    /// The waiting letters of one consumer.
    record DeadLetterCount(String topic, String consumer, long waiting) {}
}
