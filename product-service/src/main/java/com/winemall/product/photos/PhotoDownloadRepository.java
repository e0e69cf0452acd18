package com.winemall.product.photos;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.ProductId;
import com.winemall.product.photos.ImportedPhotos.FailedPhoto;
import com.winemall.product.photos.PhotoClient.Failed;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.web.pictures.Photo;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The photos that imports have named by their addresses. A wine has one row for each address,
/// however many lists name it.
@Repository
public class PhotoDownloadRepository implements RetentionPolicyProvider {

    /// All instances together make at most this many concurrent requests to one host, so a slow
    /// host leaves capacity for the others.
    private static final int CONCURRENCY_PER_HOST_MAX = 2;

    private static final int ROWS_PER_INSERT = 5_000;
    private static final int PHOTOS_PER_UNDO = 200;
    private static final int FAILURES_MAX = 1_000;

    /// Excludes a row that was deleted or leased again during its download.
    private static final String STILL_LEASED =
            " where id = :id and state = 'WAITING' and attempts = :attempt";

    private final JdbcClient jdbc;
    private final Clock clock;

    PhotoDownloadRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Queues the photos that an import names. Those that were not stored for an earlier import are
    /// tried again, and those that are stored or waiting stay as they are.
    ///
    /// @param importId the import ID, or null if that import is no longer retained
    /// @param addresses each product's distinct photo URLs, in order
    public void add(@Nullable UUID importId, Map<ProductId, List<String>> addresses) {
        List<Named> named = new ArrayList<>();
        addresses.forEach((wine, all) -> {
            for (int place = 0; place < all.size(); place++) {
                named.add(new Named(wine, all.get(place), place >= PhotoRepository.MAX));
            }
        });
        named.stream()
                .gather(Gatherers.windowFixed(ROWS_PER_INSERT))
                .forEach(batch -> insert(importId, batch));
    }

    private void insert(@Nullable UUID importId, List<Named> batch) {
        jdbc.sql(
                        """
                        insert into photo_download (import_id, product_id, address, host, state, failure, due_at)
                        select :importId::uuid, wine, address, host,
                               case when has_own then 'SKIPPED' when failure is null then 'WAITING' else 'FAILED' end,
                               case when not has_own then failure end, :now
                        from unnest(:wines::uuid[], :addresses::text[], :hosts::text[], :surplus::boolean[])
                             with ordinality as named (wine, address, host, is_surplus, place),
                             lateral (select exists (select from uploaded_photo where product_id = wine) as has_own,
                                             case when host = '' then 'NOT_AN_ADDRESS'
                                                  when is_surplus then 'TOO_MANY_PHOTOS' end as failure) as checked
                        order by place
                        on conflict (product_id, md5(address)) do update
                            set import_id = excluded.import_id, state = excluded.state, failure = excluded.failure,
                                http_status = null, attempts = 0, due_at = excluded.due_at, is_leased = false
                            where photo_download.state in ('FAILED', 'SKIPPED')
                        """)
                .param("importId", importId)
                .param("now", utc(clock.instant()))
                .param("wines", texts(batch, Named::wine))
                .param("addresses", texts(batch, Named::address))
                .param("hosts", texts(batch, it -> PhotoAddresses.hostOf(it.address())))
                .param("surplus", booleans(batch, Named::isSurplus))
                .update();
    }

    /// Deletes the downloads that an import has not completed. A download in flight is discarded.
    ///
    /// @return whether there were any
    public boolean cancel(UUID importId) {
        return jdbc.sql("delete from photo_download where import_id = :id and state <> 'STORED'")
                        .param("id", importId)
                        .update()
                > 0;
    }

    /// Undoes the next batch of an import's photos, in the current transaction. A wine that the
    /// import has added is left alone, because it is deleted or kept as a whole.
    ///
    /// @return false if nothing was left to undo
    public boolean undoNext(UUID importId) {
        // This is a batch of its own, because a download locks its wine before its row.
        if (cancel(importId)) {
            return true;
        }
        var wines =
                jdbc.sql(
                                """
                                select id as value from product
                                where id in (select product_id from photo_download d
                                             where import_id = :id and state = 'STORED'
                                               and exists (select from product p where p.id = d.product_id)
                                               and not exists (select from product_import_wine w
                                                               where w.import_id = :id and w.product_id = d.product_id
                                                                 and w.former_cells is null)
                                             limit :max)
                                order by id for no key update
                                """)
                        .param("id", importId)
                        .param("max", PHOTOS_PER_UNDO)
                        .query(RecordMapper.of(ProductId.class))
                        .list();
        // A stored row without a hash has found its photo already there. It is deleted too, because
        // that photo may be among those that are removed.
        jdbc.sql(
                        """
                        with undone as (
                            delete from photo_download
                            where product_id = any(:wines::uuid[]) and state = 'STORED'
                              and (import_id = :id or hash is null)
                            returning product_id, hash)
                        delete from product_photo photo using undone
                        where photo.product_id = undone.product_id and photo.hash = undone.hash
                        """)
                .param("id", importId)
                .param("wines", texts(wines, ProductId::value))
                .update();
        return !wines.isEmpty();
    }

    public ImportedPhotos of(UUID importId) {
        var failures = failuresOf(importId);
        var counts =
                jdbc.sql(
                                """
                                select count(*) filter (where state = 'WAITING') as waiting,
                                       count(*) filter (where state = 'STORED') as stored,
                                       count(*) filter (where state = 'SKIPPED') as skipped,
                                       count(*) filter (where state = 'FAILED') as failed
                                from photo_download d
                                where import_id = :id and exists (select from product p where p.id = d.product_id)
                                """)
                        .param("id", importId)
                        .query(RecordMapper.of(Counts.class))
                        .single();
        return new ImportedPhotos(
                counts.waiting, counts.stored, counts.skipped, counts.failed, failures);
    }

    private List<FailedPhoto> failuresOf(UUID importId) {
        return jdbc.sql(
                        """
                        select d.product_id, p.title ->> 'en' as title, d.address, d.failure as reason,
                               d.http_status
                        from photo_download d join product p on p.id = d.product_id
                        where d.import_id = :id and d.state = 'FAILED'
                        order by d.id limit :max
                        """)
                .param("id", importId)
                .param("max", FAILURES_MAX)
                .query(RecordMapper.of(FailedPhoto.class))
                .list();
    }

    /// Leases only the first waiting photo of a wine, so that its photos arrive in their order.
    /// Nothing is leased while an import adds or deletes wines.
    List<Leased> lease(Instant now, Instant until, int max) {
        // Instances lease one at a time, because each has to count the leases of the others.
        var mayLease =
                jdbc.sql(
                                """
                                select exists (select from photo_download where state = 'WAITING')
                                   and not exists (select from product_import where status in ('RUNNING', 'UNDOING'))
                                   and pg_try_advisory_xact_lock(hashtext('lease of photos'))
                                """)
                        .query(Boolean.class)
                        .single();
        if (!mayLease) {
            return List.of();
        }
        return jdbc.sql(
                        """
                        with hosts as (
                            select host, count(*) filter (where is_leased and due_at > :now) as calls
                            from photo_download where state = 'WAITING' group by host)
                        update photo_download set attempts = attempts + 1, due_at = :until, is_leased = true
                        where id = any(array(
                            select due.id
                            from hosts, lateral (
                                select id from photo_download d
                                where d.host = hosts.host and state = 'WAITING' and due_at <= :now
                                  and not exists (select from photo_download earlier
                                                  where earlier.product_id = d.product_id
                                                    and earlier.state = 'WAITING' and earlier.id < d.id)
                                order by id limit greatest(:perHost - calls, 0) for update skip locked) as due
                            order by calls, due.id limit :max))
                        returning id, product_id, address, attempts as attempt
                        """)
                .param("now", utc(now))
                .param("until", utc(until))
                .param("perHost", CONCURRENCY_PER_HOST_MAX)
                .param("max", max)
                .query(RecordMapper.of(Leased.class))
                .list();
    }

    /// @return false if the result of this download is no longer needed
    boolean lock(Leased download) {
        return statement("select id from photo_download" + STILL_LEASED + " for update", download)
                .query(Long.class)
                .optional()
                .isPresent();
    }

    boolean hasUploadedPhoto(ProductId wine) {
        return jdbc.sql("select exists (select from uploaded_photo where product_id = :id)")
                .param("id", wine.value())
                .query(Boolean.class)
                .single();
    }

    /// @param added the new photo, or null if the wine had the photo already
    void complete(Leased download, @Nullable Photo added) {
        update("state = 'STORED', hash = encode(sha256(:content::bytea), 'hex')", download)
                .param("content", added == null ? null : added.content())
                .update();
    }

    void skip(Leased download) {
        update("state = 'SKIPPED'", download).update();
    }

    void retry(Leased download, Instant at) {
        update("due_at = :at", download).param("at", utc(at)).update();
    }

    void fail(Leased download, Failed failed) {
        update("state = 'FAILED', failure = :failure, http_status = :status", download)
                .param("failure", failed.reason().name())
                .param("status", failed.httpStatus())
                .update();
    }

    void delete(Leased download) {
        statement("delete from photo_download" + STILL_LEASED, download).update();
    }

    /// A row outlives its import only while it waits, or keeps its photo from being downloaded
    /// again.
    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable(
                                "photo_download",
                                """
                                import_id is null and state <> 'WAITING'
                                and (state <> 'STORED' or not exists (select from product p where p.id = product_id))
                                """,
                                Duration.ZERO)
                        .rarely());
    }

    private JdbcClient.StatementSpec update(String assignments, Leased download) {
        return statement(
                "update photo_download set is_leased = false, " + assignments + STILL_LEASED,
                download);
    }

    private JdbcClient.StatementSpec statement(String sql, Leased download) {
        return jdbc.sql(sql).param("id", download.id()).param("attempt", download.attempt());
    }

    /// @param attempt the attempt number, starting at 1
    record Leased(long id, ProductId productId, String address, int attempt) {}

    private record Named(ProductId wine, String address, boolean isSurplus) {}

    private record Counts(int waiting, int stored, int skipped, int failed) {}
}
