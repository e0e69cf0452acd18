package com.winemall.product.imports;

import static com.winemall.starter.jdbc.Rows.utc;

import com.winemall.product.imports.PlannedRow.Outcome;
import com.winemall.starter.FreshIds;
import com.winemall.starter.timer.DueRows;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/// Keeps the imports that run in the background, and is the timer that stores their batches. A
/// batch is deleted by the transaction that stores it, so an import that is interrupted goes on
/// with the next batch, on any instance.
@Repository
class ImportJobs implements DueRows {

    private static final Logger log = LoggerFactory.getLogger(ImportJobs.class);

    private static final int KEPT = 10;
    private static final String COLUMNS =
            "id, status, waiting, created, changed, unchanged, left_out, started_at, ended_at";

    /// The timer holds this advisory lock while it stores a batch. PostgreSQL then grants the lock
    /// to a waiting cancellation, which therefore runs before the next batch. With a row lock, the
    /// timer could lock the row again before the cancellation does.
    private static final String BATCH_LOCK = "hashtext('batch of an import')";

    private final JdbcClient jdbc;
    private final ImportWriter writer;
    private final JsonMapper json;
    private final FreshIds ids;
    private final Clock clock;

    ImportJobs(JdbcClient jdbc, ImportWriter writer, JsonMapper json, FreshIds ids, Clock clock) {
        this.jdbc = jdbc;
        this.writer = writer;
        this.json = json;
        this.ids = ids;
        this.clock = clock;
    }

    /// Keeps other imports from starting until the transaction ends. Otherwise two imports of the
    /// same list would both add its wines.
    ///
    /// @return false if an import is running in the background
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean takeTurn() {
        jdbc.sql("select pg_advisory_xact_lock(hashtext('import of products'))")
                .query()
                .listOfRows();
        return jdbc.sql("select not exists (select from product_import where status = 'RUNNING')")
                .query(Boolean.class)
                .single();
    }

    /// Call [#takeTurn] first.
    @Transactional(propagation = Propagation.MANDATORY)
    public ImportJob add(List<PlannedRow> planned) {
        jdbc.sql(
                        """
                        delete from product_import
                        where id in (select id from product_import order by started_at desc offset :kept)
                        """)
                .param("kept", KEPT - 1)
                .update();
        var steps = PlannedRow.steps(planned);
        var now = utc(clock.instant());
        var job =
                jdbc.sql(
                                """
                                insert into product_import (id, status, waiting, unchanged, left_out, remarks,
                                                            started_at, ended_at)
                                values (:id, :status, :waiting, :unchanged, :leftOut, :remarks::jsonb, :now, :endedAt)
                                returning %s
                                """
                                        .formatted(COLUMNS))
                        .param("id", ids.next())
                        .param(
                                "status",
                                (steps.isEmpty() ? ImportJob.Status.DONE : ImportJob.Status.RUNNING)
                                        .name())
                        .param("waiting", steps.size())
                        .param("unchanged", PlannedRow.count(planned, Outcome.UNCHANGED))
                        .param("leftOut", PlannedRow.count(planned, Outcome.LEFT_OUT))
                        .param("remarks", json.writeValueAsString(PlannedRow.remarked(planned)))
                        .param("now", now)
                        .param("endedAt", steps.isEmpty() ? now : null)
                        .query(ImportJob.class)
                        .single();
        int number = 0;
        for (var batch : ImportWriter.batches(steps)) {
            jdbc.sql(
                            "insert into product_import_batch (import_id, number, steps) values (:id, :number, :steps::jsonb)")
                    .param("id", job.id())
                    .param("number", number++)
                    .param("steps", json.writeValueAsString(batch))
                    .update();
        }
        log.atInfo()
                .addKeyValue("importId", job.id())
                .addKeyValue("rows", planned.size())
                .log("import of wines started");
        return job;
    }

    /// Returns the imports that are kept, the newest first.
    List<ImportJob> all() {
        return jdbc.sql("select " + COLUMNS + " from product_import order by started_at desc")
                .query(new SimplePropertyRowMapper<>(ImportJob.class))
                .list();
    }

    Optional<ImportJob> find(UUID id) {
        return jdbc.sql("select " + COLUMNS + " from product_import where id = :id")
                .param("id", id)
                .query(ImportJob.class)
                .optional();
    }

    /// Returns the rows with faults or warnings in the order of the list. A row that was left out
    /// while the import ran may occur twice: with its warnings, and with its fault.
    Optional<List<RemarkedRow>> remarks(UUID id) {
        return jdbc.sql("select remarks from product_import where id = :id")
                .param("id", id)
                .query((row, _) -> json.readValue(row.getString("remarks"), RemarkedRow[].class))
                .optional()
                .map(rows ->
                        Stream.of(rows).sorted(Comparator.comparingInt(RemarkedRow::row)).toList());
    }

    /// Stops an import after the batch that is being stored. It does nothing to one that has ended.
    @Transactional
    public void cancel(UUID id) {
        jdbc.sql("select pg_advisory_xact_lock(" + BATCH_LOCK + ")").query().listOfRows();
        int cancelled =
                jdbc.sql(
                                """
                                update product_import set status = 'CANCELLED', ended_at = :now
                                where id = :id and status = 'RUNNING'
                                """)
                        .param("id", id)
                        .param("now", utc(clock.instant()))
                        .update();
        if (cancelled > 0) {
            jdbc.sql("delete from product_import_batch where import_id = :id")
                    .param("id", id)
                    .update();
            log.atInfo().addKeyValue("importId", id).log("import of wines cancelled");
        }
    }

    @Override
    public String timerName() {
        return "wine-imports";
    }

    @Override
    public int batchMax() {
        return 1;
    }

    @Override
    public Duration interval() {
        return Duration.ofMillis(500);
    }

    @Override
    public int handleDue(int max) {
        var isFree =
                jdbc.sql("select pg_try_advisory_xact_lock(" + BATCH_LOCK + ")")
                        .query(Boolean.class)
                        .single();
        if (!isFree) {
            return 0;
        }
        var running =
                jdbc.sql("select " + COLUMNS + " from product_import where status = 'RUNNING'")
                        .query(ImportJob.class)
                        .optional();
        running.ifPresent(this::storeNextBatch);
        return running.isPresent() ? 1 : 0;
    }

    private void storeNextBatch(ImportJob job) {
        var batch =
                jdbc.sql(
                                """
                                delete from product_import_batch
                                where import_id = :id
                                  and number = (select min(number) from product_import_batch where import_id = :id)
                                returning steps
                                """)
                        .param("id", job.id())
                        .query((row, _) ->
                                List.of(json.readValue(row.getString("steps"), ImportStep[].class)))
                        .single();
        var stored = writer.store(batch, job.waiting() + job.created() + job.changed());
        boolean isLast = job.waiting() == batch.size();
        jdbc.sql(
                        """
                        update product_import
                        set waiting = waiting - :steps, created = created + :created,
                            changed = changed + :changed, left_out = left_out + :leftOut,
                            remarks = case when :leftOut = 0 then remarks else remarks || :remarks::jsonb end,
                            status = case when :isLast then 'DONE' else status end,
                            ended_at = case when :isLast then :now::timestamptz end
                        where id = :id
                        """)
                .param("id", job.id())
                .param("steps", batch.size())
                .param("created", stored.created())
                .param("changed", stored.changed())
                .param("leftOut", stored.leftOut().size())
                .param("remarks", json.writeValueAsString(stored.leftOut()))
                .param("isLast", isLast)
                .param("now", utc(clock.instant()))
                .update();
        if (isLast) {
            log.atInfo().addKeyValue("importId", job.id()).log("import of wines ended");
        }
    }
}
