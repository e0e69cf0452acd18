package com.winemall.product.imports;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.ProductId;
import com.winemall.product.imports.ImportJob.Status;
import com.winemall.product.imports.plan.ImportStep;
import com.winemall.product.imports.plan.PlannedRow;
import com.winemall.product.imports.plan.PlannedRow.Outcome;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.imports.sheet.RemarkedRow;
import com.winemall.product.photos.PhotoDownloadRepository;
import com.winemall.product.wine.WineStatus;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.QueryPlans;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.PollingJob;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/// Stores the imports that run in the background, and is the polling job that stores, publishes and
/// undoes them in batches. The transaction that handles a batch also marks it as handled, so work
/// that is interrupted resumes with the next batch, on any instance.
@Repository
class BackgroundImportJob implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(BackgroundImportJob.class);

    private static final int RETAINED_MAX = 10;
    private static final String COLUMNS =
            """
            id, file_name, status, waiting, created, changed, unchanged, skipped, undone, kept, started_at, ended_at,
            (select count(*)::integer from product_import_wine w
             where w.import_id = product_import.id and w.held_back
               and (select p.status from product p where p.id = w.product_id) = 'DRAFT') as drafts,
            (select count(*)::integer from photo_download d where d.import_id = product_import.id) as photos,
            (select count(*)::integer from product_import_draft d
             where d.import_id = product_import.id) as incomplete
            """;

    /// The polling job holds this advisory lock while it stores a batch. PostgreSQL then grants the
    /// lock to a waiting cancellation, which therefore runs before the next batch. With a row lock,
    /// the polling job could lock the row again before the cancellation does.
    private static final String BATCH_LOCK = "hashtext('batch of an import')";

    private final ImportedWineRepository imported;
    private final IncompleteWineRepository incomplete;
    private final ImportReversal reversal;
    private final PhotoDownloadRepository photos;
    private final JdbcClient jdbc;
    private final ImportWriter writer;
    private final JsonMapper json;
    private final IdGenerator ids;
    private final Clock clock;

    BackgroundImportJob(
            ImportedWineRepository imported,
            IncompleteWineRepository incomplete,
            ImportReversal reversal,
            PhotoDownloadRepository photos,
            JdbcClient jdbc,
            ImportWriter writer,
            JsonMapper json,
            IdGenerator ids,
            Clock clock) {
        this.imported = imported;
        this.incomplete = incomplete;
        this.reversal = reversal;
        this.photos = photos;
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
    public boolean lockIfIdle() {
        return lockAndFindRunning().isEmpty();
    }

    /// Returns the work that is running. No other work can start until the transaction ends.
    private Optional<Work> lockAndFindRunning() {
        jdbc.sql("select pg_advisory_xact_lock(hashtext('import of products'))")
                .query()
                .listOfRows();
        return running();
    }

    private Optional<Work> running() {
        return jdbc.sql(
                        """
                        select id, status, waiting, waiting + created + changed as wines, as_drafts
                        from product_import where ended_at is null
                        """)
                .query(Work.class)
                .optional();
    }

    /// Call [#lockIfIdle] first.
    @Transactional(propagation = Propagation.MANDATORY)
    public ImportJob add(
            List<PlannedRow> planned,
            Map<ProductId, List<String>> addresses,
            boolean asDrafts,
            @Nullable String fileName) {
        jdbc.sql(
                        """
                        delete from product_import
                        where id in (select id from product_import order by started_at desc offset :kept)
                        """)
                .param("kept", RETAINED_MAX - 1)
                .update();
        var steps = PlannedRow.steps(planned);
        var now = utc(clock.instant());
        var id = ids.next();
        jdbc.sql(
                        """
                        insert into product_import (id, status, waiting, unchanged, skipped, remarks,
                                                    as_drafts, file_name, started_at, ended_at)
                        values (:id, :status, :waiting, :unchanged, :skipped, :remarks::jsonb,
                                :asDrafts, :fileName, :now, :endedAt)
                        """)
                .param("id", id)
                .param("status", (steps.isEmpty() ? Status.DONE : Status.RUNNING).name())
                .param("asDrafts", asDrafts)
                .param("fileName", fileName)
                .param("waiting", steps.size())
                .param("unchanged", PlannedRow.count(planned, Outcome.UNCHANGED))
                .param("skipped", PlannedRow.count(planned, Outcome.SKIPPED))
                .param("remarks", json.writeValueAsString(PlannedRow.remarked(planned)))
                .param("now", now)
                .param("endedAt", steps.isEmpty() ? now : null)
                .update();
        var ofWines = new LinkedHashMap<>(incomplete.replace(id, planned, addresses));
        int number = 0;
        for (var batch : ImportWriter.batches(steps)) {
            jdbc.sql(
                            "insert into product_import_batch (import_id, number, steps) values (:id, :number, :steps::jsonb)")
                    .param("id", id)
                    .param("number", number++)
                    .param("steps", json.writeValueAsString(batch))
                    .update();
        }
        // The photos of an incomplete draft wait with it.
        planned.stream()
                .filter(row -> row.outcome() == Outcome.INCOMPLETE)
                .forEach(row -> ofWines.remove(Objects.requireNonNull(row.step()).id()));
        photos.add(id, ofWines);
        log.atInfo()
                .addKeyValue("importId", id)
                .addKeyValue("rows", planned.size())
                .log("product import started");
        return find(id).orElseThrow();
    }

    /// Returns the retained imports, the newest first.
    List<ImportJob> all() {
        return jdbc.sql("select " + COLUMNS + " from product_import order by started_at desc")
                .query(RecordMapper.of(ImportJob.class))
                .list();
    }

    Optional<ImportJob> find(UUID id) {
        return jdbc.sql("select " + COLUMNS + " from product_import where id = :id")
                .param("id", id)
                .query(RecordMapper.of(ImportJob.class))
                .optional();
    }

    /// Returns the rows with errors or warnings in the order of the list. A row that was left out
    /// while the import ran may occur twice: with its warnings, and with its error.
    Optional<List<RemarkedRow>> remarks(UUID id) {
        return jdbc.sql("select remarks from product_import where id = :id")
                .param("id", id)
                .query((row, _) -> json.readValue(row.getString("remarks"), RemarkedRow[].class))
                .optional()
                .map(rows ->
                        Stream.of(rows).sorted(Comparator.comparingInt(RemarkedRow::row)).toList());
    }

    /// Starts to publish the new wines that an import has held back.
    ///
    /// @return false if other work on an import is running
    @Transactional
    public boolean publish(UUID id) {
        var work = lockAndFindRunning();
        if (work.isPresent()) {
            return work.get().is(id, Status.PUBLISHING);
        }
        jdbc.sql(
                        "update product_import set status = 'PUBLISHING', ended_at = null where id = :id and status <> 'UNDONE'")
                .param("id", id)
                .update();
        return true;
    }

    /// Starts to undo an import. If it has been undone before, the wines that were kept are checked
    /// again.
    ///
    /// @return false if other work on an import is running
    @Transactional
    public boolean undo(UUID id) {
        var work = lockAndFindRunning();
        if (work.isPresent()) {
            return work.get().is(id, Status.UNDOING);
        }
        imported.resetKept(id);
        incomplete.deleteOf(id);
        jdbc.sql(
                        "update product_import set status = 'UNDOING', kept = 0, ended_at = null where id = :id")
                .param("id", id)
                .update();
        return true;
    }

    /// Counts completed drafts among the wines of their import, so that it can publish and undo
    /// them.
    @Transactional(propagation = Propagation.MANDATORY)
    public void addCompleted(UUID id, ImportWriter.Stored stored, Set<ProductId> heldBack) {
        imported.add(id, stored, heldBack);
        jdbc.sql("update product_import set created = created + :created where id = :id")
                .param("id", id)
                .param("created", stored.created().size())
                .update();
    }

    /// Stops the work on an import after the current batch. It does nothing to one that has ended.
    @Transactional
    public void cancel(UUID id) {
        jdbc.sql("select pg_advisory_xact_lock(" + BATCH_LOCK + ")").query().listOfRows();
        running()
                .filter(job -> job.id().equals(id))
                .ifPresent(job -> {
                    jdbc.sql("delete from product_import_batch where import_id = :id")
                            .param("id", id)
                            .update();
                    if (job.status() != Status.PUBLISHING) {
                        photos.cancel(id);
                    }
                    end(job, job.finalStatus());
                });
    }

    @Override
    public String jobName() {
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
    public String dueCondition() {
        return "exists (select from product_import where ended_at is null)";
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
        var running = running();
        running.ifPresent(job -> {
            switch (job.status()) {
                case RUNNING -> storeNextBatch(job);
                case PUBLISHING -> publishNextBatch(job);
                case UNDOING -> undoNextBatch(job);
                case DONE, CANCELLED, UNDONE ->
                        throw new IllegalStateException("The import " + job.id() + " has no end");
            }
        });
        return running.isPresent() ? 1 : 0;
    }

    private void storeNextBatch(Work job) {
        QueryPlans.discard(jdbc);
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
        var heldBack = job.asDrafts() ? ImportStep.publishedAmong(batch) : Set.<ProductId>of();
        var steps = ImportStep.withDrafts(batch, heldBack);
        var stored = writer.store(steps, job.wines());
        imported.add(job.id(), stored, heldBack);
        jdbc.sql(
                        """
                        update product_import
                        set waiting = waiting - :steps, created = created + :created,
                            changed = changed + :changed, skipped = skipped + :skipped,
                            remarks = case when :skipped = 0 then remarks else remarks || :remarks::jsonb end
                        where id = :id
                        """)
                .param("id", job.id())
                .param("steps", batch.size())
                .param("created", stored.created().size())
                .param("changed", stored.changed().size())
                .param("skipped", stored.skipped().size())
                .param("remarks", json.writeValueAsString(stored.skipped().values()))
                .update();
        if (job.waiting() == batch.size()) {
            end(job, Status.DONE);
        }
    }

    private void publishNextBatch(Work job) {
        var published = Map.of(ProductSheet.STATUS, WineStatus.PUBLISHED.name());
        writer.store(
                imported.releaseNext(job.id()).entrySet().stream()
                        .filter(it -> it.getValue().wine().status() == WineStatus.DRAFT)
                        .map(it -> ImportStep.change(it.getKey(), published))
                        .toList(),
                job.wines());
        if (!imported.hasHeldBackWines(job.id())) {
            end(job, job.finalStatus());
        }
    }

    private void undoNextBatch(Work job) {
        if (photos.undoNext(job.id())) {
            return;
        }
        var batch = reversal.undoNext(job.id(), job.wines());
        jdbc.sql(
                        "update product_import set undone = undone + :undone, kept = kept + :kept where id = :id")
                .param("id", job.id())
                .param("undone", batch.undone())
                .param("kept", batch.kept())
                .update();
        if (batch.isLast()) {
            end(job, Status.UNDONE);
        }
    }

    private void end(Work job, Status status) {
        jdbc.sql("update product_import set status = :status, ended_at = :now where id = :id")
                .param("id", job.id())
                .param("status", status.name())
                .param("now", utc(clock.instant()))
                .update();
        log.atInfo()
                .addKeyValue("importId", job.id())
                .addKeyValue("from", job.status())
                .addKeyValue("to", status)
                .log("product import operation ended");
    }

    /// The import that the polling job works on.
    record Work(UUID id, Status status, int waiting, int wines, boolean asDrafts) {

        boolean is(UUID importId, Status expected) {
            return id.equals(importId) && status == expected;
        }

        Status finalStatus() {
            return waiting > 0 ? Status.CANCELLED : Status.DONE;
        }
    }
}
