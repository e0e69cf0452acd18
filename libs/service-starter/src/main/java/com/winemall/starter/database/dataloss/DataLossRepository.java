package com.winemall.starter.database.dataloss;

import static com.winemall.starter.database.jdbc.SqlTimes.instant;
import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.database.dataloss.Heartbeat.Writer;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The tables `database_identity`, `database_heartbeat` and `database_data_loss`.
class DataLossRepository {

    private final JdbcClient jdbc;

    DataLossRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    UUID identity() {
        return jdbc.sql("select id from database_identity").query(UUID.class).single();
    }

    /// Returns false for a database on which no instance has run yet.
    boolean hasHeartbeats() {
        return jdbc.sql("select exists (select from database_heartbeat)")
                .query(Boolean.class)
                .single();
    }

    /// Writes a heartbeat, provided that the database has an earlier one.
    ///
    /// @param earlier the heartbeat that must exist; null to write unconditionally
    /// @return empty if the earlier heartbeat is lost
    Optional<Written> beat(UUID instance, Writer writer, long number, @Nullable Heartbeat earlier) {
        return jdbc.sql(
                        """
                        insert into database_heartbeat (instance, writer, number)
                        select :instance, :writer, :number
                        where :earlierInstance::uuid is null or exists (
                            select from database_heartbeat
                            where instance = :earlierInstance::uuid and writer = :earlierWriter
                              and number >= :earlierNumber)
                        on conflict (instance, writer) do update
                        set number = greatest(database_heartbeat.number, excluded.number),
                            written_at = excluded.written_at
                        returning written_at,
                            exists (select from database_data_loss where resolved_at is null) as has_open_loss,
                            (select max(noticed_at) from database_data_loss) as last_loss_at
                        """)
                .param("instance", instance)
                .param("writer", writer.name())
                .param("number", number)
                .param("earlierInstance", earlier == null ? null : earlier.instance())
                .param("earlierWriter", earlier == null ? "" : earlier.writer().name())
                .param("earlierNumber", earlier == null ? 0L : earlier.number())
                .query((row, _) ->
                        new Written(
                                new Heartbeat(instance, writer, number, instant(row, "written_at")),
                                row.getBoolean("has_open_loss"),
                                instantOrNull(row, "last_loss_at")))
                .optional();
    }

    boolean has(Heartbeat heartbeat) {
        return jdbc.sql(
                        """
                        select exists (
                            select from database_heartbeat
                            where instance = :instance and writer = :writer and number >= :number)
                        """)
                .param("instance", heartbeat.instance())
                .param("writer", heartbeat.writer().name())
                .param("number", heartbeat.number())
                .query(Boolean.class)
                .single();
    }

    Optional<Instant> lastNoticedAt() {
        return jdbc.sql(
                        "select noticed_at from database_data_loss order by noticed_at desc limit 1")
                .query(RecordMapper.column(Instant.class))
                .optional();
    }

    /// Removes the heartbeats of instances that stopped so long ago that they have expired in
    /// Kafka, too.
    void removeOldHeartbeats() {
        jdbc.sql(
                        """
                        delete from database_heartbeat where instance in (
                            select instance from database_heartbeat
                            group by instance having max(written_at) < now() - interval '90 days')
                        """)
                .update();
    }

    void recordLossOf(Heartbeat lost) {
        jdbc.sql("select record_data_loss(:at)")
                .param("at", utc(lost.at()))
                .query((_, _) -> true)
                .single();
    }

    Optional<DataLoss> open() {
        return jdbc.sql(
                        "select id, lost_after, noticed_at from database_data_loss where resolved_at is null")
                .query(RecordMapper.of(DataLoss.class))
                .optional();
    }

    List<DataLoss> newestFirst() {
        return jdbc.sql(
                        "select id, lost_after, noticed_at from database_data_loss order by noticed_at desc")
                .query(RecordMapper.of(DataLoss.class))
                .list();
    }

    /// A data loss that is resolved already keeps its first resolution.
    ///
    /// @return whether there is such a data loss
    boolean resolve(UUID id, String actor, String reason) {
        return jdbc.sql(
                                """
                                update database_data_loss
                                set resolved_at = coalesce(resolved_at, now()),
                                    resolved_by = coalesce(resolved_by, :actor),
                                    reason = coalesce(reason, :reason)
                                where id = :id
                                """)
                        .param("id", id)
                        .param("actor", actor)
                        .param("reason", reason)
                        .update()
                == 1;
    }

    /// @param hasOpenLoss whether a data loss is open
    /// @param lastLossAt when the last data loss was noticed, even if it is resolved
    record Written(Heartbeat heartbeat, boolean hasOpenLoss, @Nullable Instant lastLossAt) {}
}
